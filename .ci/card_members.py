"""The processes of .ci/cards and .ci/upgrade, their cards, and the search for card numbers in their files."""

import base64
import http.client
import itertools
import json
import os
import re
import resource
import shutil
import socket
import ssl
import subprocess
import sys
import threading
import time
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Optional

# Every card number in the test starts with these digits.
PREFIX = "499973152864"
SERIALS = itertools.count()
EXPIRY, RENEWED_EXPIRY = "2100-01-01T00:00:00Z", "2101-01-01T00:00:00Z"
TIMEOUT_SECONDS = 180
BACKUP_INTERVAL_SECONDS = 10
PAWL = Path(__file__).resolve().parent.parent / "app" / "pawl"
JAVA = Path(os.environ["JAVA_HOME"], "bin", "java") if "JAVA_HOME" in os.environ else "java"


def check(condition, problem):
    if not condition:
        raise AssertionError(problem)


def step(title):
    print(f"{time.strftime('%X')} {title}", flush=True)


def new_number(valid=True):
    """Returns an unused card number, whose check digit is either right or wrong."""
    body = f"{PREFIX}{next(SERIALS):06}"
    weighted = (int(digit) * (2 - i % 2) for i, digit in enumerate(reversed(body)))
    total = sum(sum(divmod(value, 10)) for value in weighted)
    return body + str((-total + (0 if valid else 1)) % 10)


def card(number, expiry=EXPIRY):
    return {"number": number, "expiresAt": expiry}


def pawl(*arguments, launcher=PAWL):
    result = subprocess.run([launcher, *arguments], capture_output=True, text=True)
    check(result.returncode == 0, result.stderr)
    return result.stdout


def await_true(attempt, subject):
    """Calls a function until it returns something true, and returns that."""
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not (result := attempt()):
        check(time.monotonic() < deadline, f"Timed out waiting for {subject}")
        time.sleep(0.05)
    return result


@dataclass
class Response:
    status: Optional[int]  # None if the connection has failed.
    text: str

    def expect(self, *statuses):
        """Checks the status, and returns the parsed body of a 200 response."""
        check(self.status in statuses, f"Expected {statuses}, but got {self.status}: {self.text}")
        return json.loads(self.text) if self.status == 200 else None


class Member:
    """One instance of the service, which keeps all of its files in one directory."""

    def __init__(self, root, name, ports, peers):
        self.root, self.name, self.peers = root, name, peers
        self.port, self.raft_port, self.peer_port = ports
        self.home = root / name
        self.data = self.home / "data"
        self.log = self.home / "log"
        self.kek = root / "kek"
        self.database = self.process = self.logger = None
        (self.home / "tmp").mkdir(parents=True)

    @staticmethod
    def cluster(root, names):
        ports = free_ports(3 * len(names))
        peers = ",".join(f"127.0.0.1:{port}" for port in ports[2::3])
        return [Member(root, name, ports[3 * i : 3 * i + 3], peers) for i, name in enumerate(names)]

    def __str__(self):
        return self.name

    def start(self, jar, clustered=True, overrides=None):
        settings = {
            "server.port": self.port,
            "pawl.kek": self.kek,
            "pawl.backup-interval": f"{BACKUP_INTERVAL_SECONDS}s",
        }
        if self.database:
            settings["pawl.database"] = self.database
        if clustered:
            settings |= {
                "pawl.cluster.name": self.name,
                "pawl.cluster.raft": f"127.0.0.1:{self.raft_port}",
                "pawl.cluster.http": f"127.0.0.1:{self.peer_port}",
                "pawl.cluster.peers": self.peers,
                "pawl.cluster.cert": self.root / f"{self.name}.pem",
                "pawl.cluster.key": self.root / f"{self.name}.key",
                "pawl.cluster.ca": self.root / "ca.pem",
            }
        settings |= overrides or {}
        # The optimizing compiler costs more CPU time than it saves in so short a run.
        options = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xms128m", "-Xmx256m"]
        arguments = [f"--{name}={value}" for name, value in settings.items()]
        self.process = subprocess.Popen(
            [JAVA, *options, f"-Djava.io.tmpdir={self.home / 'tmp'}", "-jar", jar, *arguments],
            cwd=self.home,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            bufsize=0,
        )
        # A pipe keeps the log complete even while the process cannot write to files.
        self.logger = threading.Thread(target=self.copy_to_log, args=[self.process.stdout])
        self.logger.start()
        return self

    def run(self, jar, clustered, status, overrides=None):
        """Runs a process that must exit by itself, and returns its output."""
        start = self.log.stat().st_size if self.log.exists() else 0
        actual = self.start(jar, clustered, overrides).process.wait(TIMEOUT_SECONDS)
        self.logger.join()
        check(actual == status, f"{self} has exited with {actual}, not {status}")
        return self.log.read_bytes()[start:].decode()

    def new_database(self, *command, launcher=PAWL):
        """Runs a command that writes a database, and returns the ID that it has printed."""
        options = [f"--node={self.name}", f"--data={self.data}", "--store=mvstore", f"--kek={self.kek}"]
        output = pawl("database", *command, *options, launcher=launcher)
        (database,) = re.findall(r"^Database ID: (\w+)$", output, re.M)
        return database

    def operate(self, *command, launcher=PAWL):
        """Runs a command of pawl against this member, with the member's own certificate."""
        options = [
            f"--addr=https://127.0.0.1:{self.peer_port}",
            f"--tls-ca={self.root / 'ca.pem'}",
            f"--tls-cert={self.root / self.name}.pem",
            f"--tls-key={self.root / self.name}.key",
        ]
        return subprocess.run([launcher, *command, *options], capture_output=True, text=True)

    def break_disk(self):
        """Makes every write to a file fail, which the node cannot repair."""
        resource.prlimit(self.process.pid, resource.RLIMIT_FSIZE, (0, 0))

    def lose_volume(self):
        """Returns where the data directory is now. The search for card numbers covers it."""
        self.kill()
        return self.data.rename(self.home / f"lost-{time.monotonic_ns()}")

    def copy_to_log(self, output):
        with output, self.log.open("ab", buffering=0) as log:
            shutil.copyfileobj(output, log)

    def log_tail(self):
        lines = self.log.read_text(errors="replace").splitlines() if self.log.exists() else []
        return "\n".join(lines[-25:])

    def await_ready(self):
        def is_ready():
            check(self.process.poll() is None, f"{self} has exited")
            return self.request("GET", "/actuator/health/readiness").status == 200

        await_true(is_ready, f"{self} to become ready")

    def await_problem(self, problem):
        def has_problem():
            response = self.request("GET", "/actuator/health/readiness")
            response.expect(None, 503)
            return problem in response.text

        await_true(has_problem, f"{self} to report '{problem}'")

    def is_leader(self):
        metrics = self.request("GET", "/actuator/prometheus")
        check(metrics.status == 200, f"{self} has no metrics: {metrics}")
        return "pawl_leader 1.0" in metrics.text.splitlines()

    def stop(self):
        self.process.terminate()
        self.process.wait(TIMEOUT_SECONDS)
        self.logger.join()

    def kill(self):
        if self.process:
            self.process.kill()
            self.process.wait()
            self.logger.join()

    def request_as(self, caller, host, method, path, port=None):
        """Sends a request over TLS, with the certificate and the key that have the caller's name."""
        tls = ssl.create_default_context(cafile=self.root / "ca.pem")
        tls.check_hostname = False
        tls.load_cert_chain(self.root / f"{caller}.pem", self.root / f"{caller}.key")
        connection = http.client.HTTPSConnection(host, port or self.port, timeout=60, context=tls)
        return self.request(method, path, connection=connection)

    def request(self, method, path, body=None, headers=None, connection=None):
        content = json.dumps(body) if isinstance(body, dict) else body
        headers = {"Content-Type": "application/json", **(headers or {})}
        connection = connection or http.client.HTTPConnection("127.0.0.1", self.port, timeout=60)
        try:
            connection.request(method, path, content, headers)
            response = connection.getresponse()
            return Response(response.status, response.read().decode())
        except (ConnectionError, http.client.HTTPException) as error:
            return Response(None, repr(error))
        finally:
            connection.close()


@contextmanager
def three_members(directory):
    """Yields members that have yet to start. Afterward, kills them, and searches their files."""
    directory.mkdir()
    issue_certificates(directory, ["n1", "n2", "n3"])
    members = Member.cluster(directory, ["n1", "n2", "n3"])
    try:
        with ExitStack() as stack:
            for member in members:
                stack.callback(member.kill)
            yield members
    except BaseException:
        for member in members:
            print(f"== The log of {member} ends with:\n{member.log_tail()}", file=sys.stderr)
        raise

    step("Search every file for card numbers")
    found = find_card_numbers(directory)
    check(not found, f"Card numbers are in {found}")


def free_ports(count):
    """Avoids the ephemeral ports, which a client could take while their member is down."""
    ports = []
    for port in range(7400, 8000):
        with socket.socket() as probe:
            try:
                probe.bind(("127.0.0.1", port))
            except OSError:
                continue
        ports.append(port)
        if len(ports) == count:
            return ports
    raise AssertionError("Too few ports from 7400 to 7999 are free")


def issue(directory, name, issuer=None, is_ca=False):
    """Writes NAME.key, and NAME.pem with a certificate that is self-signed unless it has an issuer."""
    command = (
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 1"
        f" -subj /CN={name} -keyout {name}.key -out {name}.pem"
    )
    if issuer:
        command += f" -CA {issuer}.pem -CAkey {issuer}.key"
    if is_ca:
        command += " -addext keyUsage=critical,keyCertSign"
    else:
        command += (
            " -addext basicConstraints=critical,CA:FALSE"
            " -addext extendedKeyUsage=serverAuth,clientAuth -addext subjectAltName=IP:127.0.0.1"
        )
    result = subprocess.run(command.split(), cwd=directory, capture_output=True, text=True)
    check(result.returncode == 0, result.stderr)


def issue_certificates(directory, names):
    issue(directory, "ca", is_ca=True)
    for name in names:
        issue(directory, name, issuer="ca")


def find_card_numbers(directory):
    """Returns the files that contain PREFIX, each with the encoding in which it was found."""
    digits = PREFIX.encode()
    patterns = {
        "ASCII": digits,
        "UTF-16LE": PREFIX.encode("utf-16-le"),
        "UTF-16BE": PREFIX.encode("utf-16-be"),
        "hex": digits.hex().encode(),
        # Base64 encodes three bytes at a time, and a number can start at any of them.
        **{f"Base64 at offset {i}": base64.b64encode(digits[i : i + 9]) for i in range(3)},
    }
    found = []
    for file in filter(Path.is_file, directory.rglob("*")):
        content = file.read_bytes()
        found += [(str(file), name) for name, pattern in patterns.items() if pattern in content]
    return found
