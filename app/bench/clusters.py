"""Starts, loads and observes three-member clusters of Pawl, etcd and Vault."""

import base64
import contextlib
import json
import os
import random
import re
import shutil
import socket
import ssl
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import clients
from clients import HOST, Failure, Sample

MEMBERS = ("n1", "n2", "n3")
MEMBERS_CA = "certs/members-ca.pem"
VALUE = base64.b64encode(os.urandom(192)).decode()  # 256 bytes that need no escaping.
KEYS = 4096
LOGIN_PATH = "/v1/auth/approle/login"
WAIT_SECONDS = 120

# Requests are built in advance, because the load generator shares the CPUs with the servers.
WRK_SCRIPT = """
local requests = {}
function init()
  math.randomseed(os.time())
  for i = 1, %(keys)d do
    requests[i] = wrk.format("%(method)s", "%(path)s" .. i, {%(headers)s}, %(body)s)
  end
end
function request() return requests[math.random(#requests)] end
function done(summary, latency)
  local e = summary.errors
  print("RESULT", summary.requests, summary.duration, latency:percentile(99),
        e.status + e.connect + e.read + e.write + e.timeout)
end
"""


def progress(message):
    print(message, file=sys.stderr, flush=True)


def run(*command):
    """Runs a command to completion, and returns its standard output."""
    done = subprocess.run([str(word) for word in command], capture_output=True, text=True)
    if done.returncode != 0:
        raise Failure(f"{command[0]} exited with {done.returncode}:\n{done.stdout}{done.stderr}")
    return done.stdout


def free_ports(count):
    with contextlib.ExitStack() as stack:
        sockets = [stack.enter_context(socket.create_server((HOST, 0))) for _ in range(count)]
        return [each.getsockname()[1] for each in sockets]


def url(port):
    return f"https://{HOST}:{port}"


class Cluster:
    """Three server processes.

    Subclasses implement start(), is_leader(), connect(), next_request() and load().
    """

    name = ""

    def __init__(self):
        ports = free_ports(2 * len(MEMBERS))
        self.ports = dict(zip(MEMBERS, ports))
        self.peer_ports = dict(zip(MEMBERS, ports[len(MEMBERS) :]))
        self.directory = Path(tempfile.mkdtemp(prefix=self.name, dir=Path.cwd()))
        self.headers = {}
        self.processes = {}
        self.tls = ssl.create_default_context(cafile=MEMBERS_CA)

    def path(self, member, suffix=""):
        return self.directory / f"{member}{suffix}"

    def spawn(self, member, *command):
        with self.path(member, ".out").open("w") as output:
            self.processes[member] = subprocess.Popen(command, stdout=output, stderr=output)

    def close(self):
        for process in self.processes.values():
            process.kill()
            process.wait()
        shutil.rmtree(self.directory)

    def launch(self):
        """Initializes the cluster, and returns the seconds until every member has served a read."""
        progress(f"Starting {self.name}")
        began = time.monotonic()
        self.start()
        for member in MEMBERS:
            self.wait_for(member, lambda: self.read_once(member))
        return time.monotonic() - began

    def restart(self, member):
        """Restarts a member, and returns the seconds from its launch until it has served a read."""
        process = self.processes[member]
        process.terminate()
        process.wait(WAIT_SECONDS)
        began = time.monotonic()
        self.spawn(member, *process.args)
        self.unseal(member)
        self.wait_for(member, lambda: self.read_once(member))
        return time.monotonic() - began

    def unseal(self, member):
        """Only Vault needs this step after a restart."""

    def read_once(self, member):
        """Reads over a new connection, with a full TLS handshake."""
        with contextlib.closing(self.connect(member)) as connection:
            connection.call(*self.next_request("read"))
        return True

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
            time.sleep(0.2)
        raise Failure(f"{self.name}: timed out waiting for {what}. {last_error}")

    def call(self, member, method, path, body=None):
        """Returns the response body. Fails unless the status is 2xx."""
        connection = clients.HttpConnection(self.ports[member], self.tls, self.headers)
        with contextlib.closing(connection):
            return connection.call(method, path, body)

    def member_with_role(self, role):
        leader = self.wait_for("a leader", lambda: next(filter(self.is_leader, MEMBERS), None))
        return leader if role == "leader" else next(each for each in MEMBERS if each != leader)

    def measure(self, case, seconds):
        member = self.member_with_role(case.role)
        if case.operation == "connect and read":
            sample = clients.concurrent_load(
                lambda: self.read_once(member), case.connections, seconds
            )
        else:
            sample = self.load(member, case.operation, case.connections, seconds)
        self.check_running()
        return sample

    def resident_mb(self, member):
        status = Path(f"/proc/{self.processes[member].pid}/status").read_text()
        return int(re.search(r"VmRSS:\s+(\d+)", status)[1]) / 1024

    def cpu_seconds(self, member):
        stat = Path(f"/proc/{self.processes[member].pid}/stat").read_text()
        user, system = stat.rpartition(")")[2].split()[11:13]
        return (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")


class HttpCluster(Cluster):
    """A cluster that wrk can load. The path of a key is key_path followed by a number."""

    key_path = ""
    write_body = ""

    def connect(self, member):
        return clients.HttpConnection(self.ports[member], self.tls, self.headers)

    def next_request(self, operation):
        method, path, keys, body = self.request(operation)
        return method, f"{path}{random.randint(1, keys)}", body

    def write_first_key(self, member):
        self.call(member, "PUT", f"{self.key_path}1", self.write_body)
        return True

    def enable_logins(self):
        """Creates two roles: "login" for the measurements, and "lasting" for the live tokens."""
        leader = self.member_with_role("leader")
        self.call(leader, "POST", "/v1/sys/auth/approle", json.dumps({"type": "approle"}))
        self.credentials = {}
        self.live_tokens = 0
        for name, ttl in (("login", "1s"), ("lasting", "24h")):
            role = f"/v1/auth/approle/role/{name}"
            self.call(leader, "POST", role, json.dumps({"role_id": name, "token_ttl": ttl}))
            created = json.loads(self.call(leader, "POST", f"{role}/secret-id"))
            secret_id = created["data"]["secret_id"]
            self.credentials[name] = json.dumps({"role_id": name, "secret_id": secret_id})

    def enable_transit(self):
        """Creates the key k1, and a request body for each operation."""
        leader = self.member_with_role("leader")
        self.call(leader, "POST", "/v1/sys/mounts/transit", json.dumps({"type": "transit"}))
        encrypt = json.dumps({"plaintext": base64.b64encode(VALUE.encode()).decode()})
        encrypted = json.loads(self.call(leader, "POST", "/v1/transit/encrypt/k1", encrypt))
        decrypt = json.dumps({"ciphertext": encrypted["data"]["ciphertext"]})
        self.transit_bodies = {"encrypt": encrypt, "decrypt": decrypt}

    def add_tokens(self, total):
        """Logs in until this many tokens are live."""
        missing = total - self.live_tokens
        progress(f"Adding {missing:,} tokens to {self.name}")
        Path("login.json").write_text(self.credentials["lasting"])
        output = run(
            "h2load",
            "--h1",
            f"--requests={missing}",
            f"--clients={min(missing, 64)}",
            "--data=login.json",
            url(self.ports[self.member_with_role("leader")]) + LOGIN_PATH,
        )
        if f"status codes: {missing} 2xx" not in output:
            raise Failure(f"{self.name}: logins failed:\n{output}")
        self.live_tokens = total

    def request(self, operation):
        """Returns the method, the paths as a prefix and a count, and the body."""
        if operation == "login":
            return "POST", f"{LOGIN_PATH}?n=", 1, self.credentials["login"]
        if operation in ("encrypt", "decrypt"):
            return "POST", f"/v1/transit/{operation}/k", 1, self.transit_bodies[operation]
        if operation == "write":
            return "PUT", self.key_path, KEYS, self.write_body
        return "GET", self.key_path, 1, None

    def load(self, member, operation, connections, seconds):
        method, path, keys, body = self.request(operation)
        # wrk counts a redirect as a success, so check first that this member serves the request.
        self.call(member, method, f"{path}1", body)
        script = WRK_SCRIPT % {
            "keys": keys,
            "method": method,
            "path": path,
            "headers": ", ".join(f'["{name}"] = "{value}"' for name, value in self.headers.items()),
            "body": json.dumps(body) if body else "nil",
        }
        Path("load.lua").write_text(script)
        output = run(
            "wrk",
            "--threads=1",
            f"--connections={connections}",
            f"--duration={seconds}s",
            "--timeout=30s",
            "--script=load.lua",
            url(self.ports[member]),
        )
        requests, micros, p99_micros, errors = map(float, output.split("RESULT")[1].split())
        if errors:
            raise Failure(f"{self.name}: {errors:.0f} {operation}s failed:\n{output}")
        return Sample(requests / micros * 1e6, p99_micros / 1000)


class Pawl(HttpCluster):
    name = "Pawl"
    key_path = "/v1/values/bench/k"
    write_body = VALUE

    def __init__(self, executable):
        super().__init__()
        self.executable = executable

    def start(self):
        first = MEMBERS[0]
        kek = self.path("all", ".kek")
        run(self.executable, "kek", "generate", kek)
        for member in MEMBERS:
            self.spawn(
                member,
                self.executable,
                "serve",
                f"--node={member}",
                f"--data={self.path(member)}",
                f"--listen={HOST}:{self.peer_ports[member]}",
                f"--http={HOST}:{self.ports[member]}",
                f"--join={HOST}:{self.ports[first]}",
                f"--kek={kek}",
                f"--tls-cert=certs/{member}.pem",
                f"--tls-key=certs/{member}.key",
                "--tls-ca=certs/ca.pem",
                f"--members-ca={MEMBERS_CA}",
                "--operators=admin",
                f"--audit-log={self.path(member, '.audit')}",
            )
        self.wait_for("the API", lambda: self.call(first, "GET", "/healthz") is not None)
        output = run(
            self.executable,
            "init",
            f"--addr={url(self.ports[first])}",
            f"--timeout={WAIT_SECONDS}",
            "--tls-cert=certs/admin.pem",
            "--tls-key=certs/admin.key",
            f"--tls-ca={MEMBERS_CA}",
        )
        self.headers = {"Authorization": "Bearer " + re.search(r"pawl_[\w-]+", output)[0]}
        for member in MEMBERS:
            self.wait_for(member, lambda: self.call(member, "GET", "/readyz") is not None)
        self.wait_for("the first write", lambda: self.write_first_key(first))

    def is_leader(self, member):
        return json.loads(self.call(member, "GET", "/v1/status"))["role"] == "leader"


class Baseline(Pawl):
    """An earlier build of Pawl, or the same one with fewer tokens."""

    name = "Baseline"


class Vault(HttpCluster):
    name = "Vault"
    key_path = "/v1/secret/data/bench/k"
    write_body = json.dumps({"data": {"value": VALUE}})

    def start(self):
        first = MEMBERS[0]
        for member in MEMBERS:
            self.path(member).mkdir()
            config = self.path(member, ".json")
            config.write_text(json.dumps(self.config(member)))
            self.spawn(member, "vault", "server", f"-config={config}")
        for member in MEMBERS:
            self.wait_for("the API", lambda: self.system(member, "GET", "seal-status"))

        secrets = self.system(first, "PUT", "init", secret_shares=1, secret_threshold=1)
        self.headers = {"X-Vault-Token": secrets["root_token"]}
        self.unseal_key = secrets["keys"][0]
        self.unseal(first)
        self.wait_for("a leader", lambda: self.is_leader(first))
        for member in MEMBERS[1:]:
            self.system(
                member,
                "PUT",
                "storage/raft/join",
                leader_api_addr=url(self.ports[first]),
                leader_ca_cert=Path(MEMBERS_CA).read_text(),
            )
            self.unseal(member)
        self.wait_for("three voters", lambda: self.voters(first) == len(MEMBERS))

        audit_log = str(self.path("all", ".audit"))
        self.system(first, "PUT", "audit/file", type="file", options={"file_path": audit_log})
        self.system(first, "PUT", "mounts/secret", type="kv", options={"version": "2"})
        self.wait_for("the first write", lambda: self.write_first_key(first))

    def unseal(self, member):
        self.wait_for("unsealing", lambda: self.system(member, "PUT", "unseal", key=self.unseal_key))

    def config(self, member):
        listener = {
            "address": f"{HOST}:{self.ports[member]}",
            "cluster_address": f"{HOST}:{self.peer_ports[member]}",
            "tls_cert_file": f"certs/{member}.pem",
            "tls_key_file": f"certs/{member}.key",
        }
        return {
            "storage": {"raft": {"path": str(self.path(member)), "node_id": member}},
            "listener": [{"tcp": listener}],
            "api_addr": url(self.ports[member]),
            "cluster_addr": url(self.peer_ports[member]),
            "disable_mlock": True,
            "log_level": "warn",
        }

    def system(self, member, method, endpoint, **fields):
        body = json.dumps(fields) if fields else None
        return json.loads(self.call(member, method, f"/v1/sys/{endpoint}", body) or "{}")

    def voters(self, member):
        config = self.system(member, "GET", "storage/raft/configuration")["data"]["config"]
        return sum(server["voter"] for server in config["servers"])

    def is_leader(self, member):
        return self.system(member, "GET", "leader")["is_self"]


class Etcd(Cluster):
    name = "etcd"
    READ_PATH = "/etcdserverpb.KV/Range"
    READ = clients.grpc_request(READ_PATH, "bench/k1")
    WRITES = [
        clients.grpc_request("/etcdserverpb.KV/Put", f"bench/k{number}", VALUE)
        for number in range(1, KEYS + 1)
    ]

    def __init__(self):
        super().__init__()
        self.grpc_tls = ssl.create_default_context(cafile=MEMBERS_CA)
        self.grpc_tls.set_alpn_protocols(["h2"])

    def start(self):
        peers = ",".join(f"{member}={url(port)}" for member, port in self.peer_ports.items())
        for member in MEMBERS:
            self.spawn(
                member,
                "etcd",
                f"--name={member}",
                f"--data-dir={self.path(member)}",
                f"--initial-cluster={peers}",
                f"--listen-peer-urls={url(self.peer_ports[member])}",
                f"--initial-advertise-peer-urls={url(self.peer_ports[member])}",
                f"--listen-client-urls={url(self.ports[member])}",
                f"--advertise-client-urls={url(self.ports[member])}",
                f"--cert-file=certs/{member}.pem",
                f"--key-file=certs/{member}.key",
                f"--peer-cert-file=certs/{member}.pem",
                f"--peer-key-file=certs/{member}.key",
                f"--peer-trusted-ca-file={MEMBERS_CA}",
                "--peer-client-cert-auth",
            )
        for member in MEMBERS:
            self.wait_for(member, lambda: self.call(member, "GET", "/health"))
        with contextlib.closing(self.connect(MEMBERS[0])) as connection:
            connection.call(*self.WRITES[0])  # Creates the key that is read.

    def connect(self, member):
        return clients.GrpcConnection(self.ports[member], self.grpc_tls)

    def next_request(self, operation):
        return random.choice(self.WRITES) if operation == "write" else self.READ

    def is_leader(self, member):
        return "\netcd_server_is_leader 1\n" in self.call(member, "GET", "/metrics")

    def successes(self, member, method):
        counter = rf'grpc_server_handled_total{{grpc_code="OK",grpc_method="{method}",.*}} (\S+)'
        return float(re.search(counter, self.call(member, "GET", "/metrics"))[1])

    def load(self, member, operation, connections, seconds):
        if operation == "read":
            return self.read_load(member, connections, seconds)
        with contextlib.closing(self.connect(member)) as connection:
            return clients.multiplexed_load(
                connection, lambda: self.next_request(operation), connections, seconds
            )

    def read_load(self, member, connections, seconds):
        _, message = self.READ
        Path("request.grpc").write_bytes(message)
        log = Path("latencies.tsv")
        log.unlink(missing_ok=True)
        before = self.successes(member, "Range")
        output = run(
            "h2load",
            "--clients=1",
            f"--max-concurrent-streams={connections}",
            f"--duration={seconds}",
            "--data=request.grpc",
            "--header=content-type: application/grpc",
            "--header=te: trailers",
            f"--log-file={log}",
            url(self.ports[member]) + self.READ_PATH,
        )
        succeeded, failed = map(int, re.search(r"(\d+) succeeded, (\d+) failed", output).groups())
        # A gRPC error has HTTP status 200, so only etcd's own counter can reveal it.
        if failed or not succeeded or self.successes(member, "Range") - before < succeeded:
            raise Failure(f"etcd: reads failed with HTTP or gRPC errors:\n{output}")
        micros = sorted(int(line.split()[2]) for line in log.read_text().splitlines())
        return Sample(succeeded / seconds, micros[len(micros) * 99 // 100] / 1000)
