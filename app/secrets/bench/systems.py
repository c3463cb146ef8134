"""Starts and loads clusters of the secret store, etcd and Vault."""

import base64
import json
import os
import re
import socket
import time
from pathlib import Path

import load
from clusters import HOST, MEMBERS, MEMBERS_CA, WAIT_SECONDS, Cluster, Etcd, url
from load import NAME, grpc_template, http_template
from script import progress, run

VALUE = base64.b64encode(os.urandom(192)).decode()  # 256 bytes that need no escaping.
LOGIN_PATH = "/v1/auth/approle/login"

# Each client has a token, whose policy grants it the directory of its team.
CLIENTS = 1000
TEAMS = 100


def team_of(client):
    return f"team-{client % TEAMS}"


class SecretsCluster(Cluster):
    """A cluster that holds secrets. Subclasses implement start(), is_leader() and template()."""

    protocol = "http"
    secrets = 0

    def launch(self):
        """Initializes the cluster, with its clients and one secret."""
        progress(f"Starting {self.name}")
        self.start()
        self.add_clients()
        self.wait_for("the first write", lambda: self.fill(1))

    def add_clients(self):
        """Only etcd has no tokens."""

    def fill(self, secrets):
        """Adds secrets until there are this many."""
        if secrets > self.secrets:
            progress(f"Filling {self.name} to {secrets:,} secrets")
            leader = self.member_with_role("leader")
            self.load(leader, ["write"], 64, names=self.secrets, count=secrets - self.secrets)
            self.secrets = secrets
        return True

    def load(self, member, mix, connections, **schedule):
        """Generates load, in which each client repeats one of the operations in the mix."""
        templates = [self.template(mix[client % len(mix)], client) for client in range(CLIENTS)]
        requests = load.generate(self.ports[member], self.protocol, templates, connections, **schedule)
        self.check_running()
        return requests

    def restart(self, member, *options):
        """Restarts a member, and returns the seconds from its launch until it has served a read."""
        process = self.processes[member]
        process.terminate()
        process.wait(WAIT_SECONDS)
        began = time.monotonic()
        self.spawn(member, *process.args, *options)
        self.unseal(member)
        self.wait_for(member, lambda: self.read_once(member))
        return time.monotonic() - began

    def unseal(self, member):
        """Only Vault needs this step after a restart."""

    def read_once(self, member):
        # Starting the generator would take CPU time from a member that is not even listening.
        socket.create_connection((HOST, self.ports[member])).close()
        templates = [self.template("read", client=0)]
        return load.generate(self.ports[member], self.protocol, templates, 1, names=0, count=1)


class VaultApiCluster(SecretsCluster):
    """A cluster with Vault's API for tokens, policies, logins and transit."""

    secret_prefix = ""
    write_body = ""

    def post(self, member, path, **fields):
        return json.loads(self.call(member, "POST", f"/v1/{path}", json.dumps(fields)) or "{}")

    def add_clients(self):
        leader = self.member_with_role("leader")
        for team in map(team_of, range(TEAMS)):
            policy = f"""
                path "secret/data/{team}/*" {{ capabilities = ["create", "read", "update"] }}
                path "secret/metadata/{team}/*" {{ capabilities = ["list", "read"] }}
                path "transit/+/shared" {{ capabilities = ["update"] }}"""
            self.post(leader, f"sys/policies/acl/{team}", policy=policy)
        created = [
            self.post(leader, "auth/token/create", policies=[team_of(client)], ttl="24h")
            for client in range(CLIENTS)
        ]
        self.tokens = [each["auth"]["client_token"] for each in created]

    def enable_logins(self):
        """Creates two roles: "login" for the measurements, and "lasting" for the live tokens."""
        leader = self.member_with_role("leader")
        self.post(leader, "sys/auth/approle", type="approle")
        self.credentials = {}
        for name, ttl in (("login", "1s"), ("lasting", "24h")):
            role = f"auth/approle/role/{name}"
            self.post(leader, role, role_id=name, token_ttl=ttl)
            secret_id = self.post(leader, f"{role}/secret-id")["data"]["secret_id"]
            self.credentials[name] = json.dumps({"role_id": name, "secret_id": secret_id})

    def add_tokens(self, count):
        progress(f"Adding {count:,} tokens to {self.name}")
        self.load(self.member_with_role("leader"), ["lasting"], 64, count=count)

    def enable_transit(self):
        """Creates the key "shared", and a request body for each operation."""
        leader = self.member_with_role("leader")
        self.post(leader, "sys/mounts/transit", type="transit")
        encrypt = {"plaintext": base64.b64encode(VALUE.encode()).decode()}
        ciphertext = self.post(leader, "transit/encrypt/shared", **encrypt)["data"]["ciphertext"]
        self.transit_bodies = {"encrypt": encrypt, "decrypt": {"ciphertext": ciphertext}}

    def template(self, operation, client):
        token, secret = self.tokens[client], f"{self.secret_prefix}{team_of(client)}/{NAME}"
        if operation == "read":
            return http_template("GET", secret, token=token)
        if operation == "write":
            return http_template("PUT", secret, self.write_body, token)
        if operation in ("encrypt", "decrypt"):
            body = json.dumps(self.transit_bodies[operation])
            return http_template("POST", f"/v1/transit/{operation}/shared", body, token)
        return http_template("POST", LOGIN_PATH, self.credentials[operation])


class Pawl(VaultApiCluster):
    secret_prefix = "/v1/values/"
    write_body = VALUE

    def __init__(self, executable, name="Pawl", options=()):
        super().__init__()
        self.executable = executable
        self.name = name
        self.options = options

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
                *self.options,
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
        self.headers = {"X-Vault-Token": re.search(r"pawl_[\w-]+", output)[0]}
        for member in MEMBERS:
            self.wait_for(member, lambda: self.call(member, "GET", "/readyz") is not None)

    def status(self, member):
        return json.loads(self.call(member, "GET", "/v1/status"))

    def is_leader(self, member):
        return self.status(member)["role"] == "leader"

    def take_snapshot(self, member):
        self.call(member, "POST", "/v1/snapshot")

    def await_scrub(self, member):
        """Waits for a scrub to finish. It may have started before this call."""

        def scrubs():
            return self.path(member, ".out").read_text().count("All are intact.")

        before = scrubs()
        self.wait_for("a scrub", lambda: scrubs() > before)

    def store_mb(self, member):
        files = self.path(member).glob("*/store-*/*")
        return sum(file.stat().st_size for file in files) / 2**20


class Vault(VaultApiCluster):
    name = "Vault"
    secret_prefix = "/v1/secret/data/"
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


class EtcdSecrets(SecretsCluster, Etcd):
    protocol = "grpc"

    def template(self, operation, client):
        key = f"{team_of(client)}/{NAME}"
        if operation == "read":
            return grpc_template("/etcdserverpb.KV/Range", key)
        return grpc_template("/etcdserverpb.KV/Put", key, VALUE)
