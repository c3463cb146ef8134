"""Starts and observes the processes of a system under test."""

import contextlib
import functools
import http.client
import re
import socket
import ssl
import subprocess
import tempfile
import time
from pathlib import Path

from script import Failure
from usage import cpu_seconds_of

HOST = "127.0.0.1"
MEMBERS = ("n1", "n2", "n3")
MEMBERS_CA = "certs/members-ca.pem"
ENGINES = {"RocksDB": "rocksdb", "MVStore": "mvstore"}
WAIT_SECONDS = 300
POLL_SECONDS = 0.05


def free_ports(count):
    with contextlib.ExitStack() as stack:
        sockets = [stack.enter_context(socket.create_server((HOST, 0))) for _ in range(count)]
        return [each.getsockname()[1] for each in sockets]


def url(port):
    return f"https://{HOST}:{port}"


@contextlib.contextmanager
def running(clusters):
    with contextlib.ExitStack() as cleanup:
        for cluster in clusters:
            cleanup.callback(cluster.stop)
            cluster.launch()
        yield clusters


class Cluster:
    """The processes of one or three members. Subclasses implement launch() and is_leader()."""

    def __init__(self, name, members):
        self.name = name
        self.members = members
        ports = free_ports(2 * len(members))
        self.ports = dict(zip(members, ports))
        self.peer_ports = dict(zip(members, ports[len(members) :]))
        self.directory = Path(tempfile.mkdtemp(prefix="cluster-", dir=Path.cwd()))
        self.processes = {}

    @functools.cached_property
    def tls(self):
        return ssl.create_default_context(cafile=MEMBERS_CA)

    def path(self, member, suffix=""):
        return self.directory / f"{member}{suffix}"

    def spawn(self, member, *command):
        with self.path(member, ".out").open("a") as output:
            self.processes[member] = subprocess.Popen(command, stdout=output, stderr=output)

    def stop(self):
        while self.processes:
            _, process = self.processes.popitem()
            process.kill()
            process.wait()

    def check_running(self):
        for member, process in self.processes.items():
            if process.poll() is not None:
                output = self.path(member, ".out").read_text(errors="replace")[-2000:]
                raise Failure(f"{self.name} {member} exited with {process.returncode}:\n{output}")

    def wait_for(self, what, attempt):
        """Retries until attempt() returns a true value without failing, and returns that value."""
        deadline = time.monotonic() + WAIT_SECONDS
        last_error = ""
        while time.monotonic() < deadline:
            self.check_running()
            try:
                if result := attempt():
                    return result
            except (Failure, OSError) as error:
                last_error = error
            time.sleep(POLL_SECONDS)
        raise Failure(f"{self.name}: timed out waiting for {what}. {last_error}")

    def get(self, member, path):
        """Returns the response body. Fails unless the status is 2xx."""
        port = self.ports[member]
        connection = http.client.HTTPSConnection(HOST, port, timeout=WAIT_SECONDS, context=self.tls)
        with contextlib.closing(connection):
            try:
                connection.request("GET", path)
                response = connection.getresponse()
                content = response.read().decode()
            except http.client.HTTPException as error:
                raise Failure(f"GET {path} failed: {error!r}") from error
        if response.status // 100 != 2:
            raise Failure(f"GET {path} returned {response.status}: {content}")
        return content

    def member_with_role(self, role):
        leader = self.wait_for("a leader", lambda: next(filter(self.is_leader, self.members), None))
        followers = [each for each in self.members if each != leader]
        return followers[0] if role == "follower" and followers else leader

    def resident_mb(self, member):
        """Leaves out mapped files, which would count the page cache for some systems only."""
        status = Path(f"/proc/{self.processes[member].pid}/status").read_text()
        return int(re.search(r"RssAnon:\s+(\d+)", status)[1]) / 1024

    def cpu_seconds(self):
        """Returns the CPU time that the running members have used."""
        return sum(cpu_seconds_of(Path(f"/proc/{process.pid}")) for process in self.processes.values())
