"""Builds the Java application in embedded/, and runs it on Pawl and on its peers."""

import functools
import os
import shutil
import subprocess
import time
from pathlib import Path
from typing import NamedTuple

from clusters import HOST, MEMBERS, MEMBERS_CA, Cluster, running, url
from script import progress, require, run
from usage import Usage, usage_of_jvm

CHECKOUT = Path(__file__).resolve().parents[2]
MODULE = "app/bench/embedded"
JAVA = Path(os.environ["JAVA_HOME"], "bin/java") if "JAVA_HOME" in os.environ else "java"
JAVA_OPTIONS = [
    "-Dlogback.configurationFile=pawl-logback.xml",
    # The CPU time of a thread that has ended could no longer be attributed to the compilers.
    "-XX:-UseDynamicNumberOfCompilerThreads",
    *os.environ.get("PAWL_JAVA_OPTS", "").split(),
]

# Otherwise, glibc retains more of the native memory that a process has freed.
ENVIRONMENT = {**os.environ, "MALLOC_ARENA_MAX": "2"}

STANDALONE = MEMBERS[:1]

# YCSB's properties for records with one field of 100 bytes, which are all equally likely to be used.
SMALL_RECORDS = {"fieldcount": 1, "insertorder": "ordered", "requestdistribution": "uniform"}


def generate_certificates():
    """Writes the certificates for TLS to the working directory."""
    run(CHECKOUT / "app/pawl", "certs", "generate", "certs", f"--members={','.join(MEMBERS)}")


@functools.cache
def build(checkout):
    """Builds a checkout's application. Returns its class path, with the jars that its Pawl ships."""
    progress(f"Building {checkout / MODULE}")
    run(checkout / "app/pawl", "--version")  # Builds those jars.
    options = ["-q", "-B", "-ntp", "-Ppeers", "-Dmaven.test.skip", "-pl", MODULE, "-am"]
    run("mvn", "-f", checkout, *options, "compile")
    target = checkout / MODULE / "target"
    return f"{target / 'classes'}:{checkout / 'app/target/pawl/lib/*'}:{(target / 'classpath').read_text()}"


def class_path_on(checkout):
    """A baseline runs its own application, because its API may differ. It may lack the meter."""
    if checkout == CHECKOUT:
        return build(CHECKOUT)
    build(CHECKOUT)
    return f"{build(checkout)}:{CHECKOUT / MODULE / 'target/classes'}"


class Result(NamedTuple):
    """What a run of a YCSB workload has done."""

    operations: int
    inserts: int
    micros: int
    p99_micros: int
    slowest_micros: int
    usage: Usage = Usage()  # Of the whole system. Only run_workload() measures it.

    def per_second(self):
        return self.operations * 1e6 / self.micros

    def cpu_micros_per_operation(self):
        """Includes the garbage collectors, but not the JIT compilers."""
        return (self.usage.cpu_seconds - self.usage.compiler_seconds) * 1e6 / self.operations

    def kilobytes_per_operation(self):
        return self.usage.allocated_bytes / 1000 / self.operations


class Instances(Cluster):
    """Runs an instance of the application for each member, and calls that member through it."""

    java_options = []

    def __init__(self, name, members=MEMBERS, checkout=CHECKOUT, heap_mb=512, **settings):
        super().__init__(name, members)
        self.heap_mb = heap_mb
        self.class_path = class_path_on(checkout)
        self.settings = settings
        self.records = 0
        self.leader_changes = 0

    def command(self, argument, member, **settings):
        settings = {"name": member, "data": self.path(member), **self.settings, **settings}
        command = [JAVA, f"-Xmx{self.heap_mb}m", *self.java_options, *JAVA_OPTIONS]
        command += [f"-Djava.io.tmpdir={self.directory}"]
        command += [f"-D{key}={value}" for key, value in settings.items()]
        return [*command, "-cp", self.class_path, "io.pawl.app.bench.embedded.MeteredApplication", argument]

    def spawn_instance(self, member, command):
        with self.path(member, ".out").open("a") as errors:
            self.processes[member] = subprocess.Popen(
                command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=errors, text=True, env=ENVIRONMENT
            )

    def ask(self, member, *command):
        """Returns the lines of the response. The instance exits if the command fails."""
        process = self.processes[member]
        print(*command, file=process.stdin, flush=True)
        lines = []
        for line in process.stdout:
            if line == "\n":
                return lines
            lines.append(line.strip())
        process.wait()
        self.check_running()

    def launch(self):
        progress(f"Starting {self.name}")
        self.start()
        for member in self.members:
            self.ask(member, "role")

    def is_leader(self, member):
        return self.ask(member, "role") == ["leader"]

    def usage(self):
        """Counts the CPU time of a server beside the instances too, but not its allocation."""
        instances = [usage_of_jvm(self.processes[member].pid) for member in self.members]
        return functools.reduce(Usage.plus, instances)._replace(cpu_seconds=self.cpu_seconds())

    def load(self, records):
        progress(f"Loading {records:,} records into {self.name}")
        self.ask(self.member_with_role("leader"), "load", self.records, records)
        self.records = records

    def start_workload(self, member, workload, threads):
        self.ask(member, "start", workload, self.records, threads)

    def finish_workload(self, member):
        result = Result(*map(int, self.ask(member, "finish")))
        self.records += result.inserts
        return result

    def run_workload(self, workload, threads, seconds, role="leader"):
        """A run in which the leader changes counts like any other, because the callers of a real
        application would wait for that election too."""
        leader = self.member_with_role("leader")
        member = self.member_with_role(role)
        before = self.usage()
        self.start_workload(member, workload, threads)
        time.sleep(seconds)
        result = self.finish_workload(member)._replace(usage=self.usage().since(before))
        if self.member_with_role("leader") != leader:
            progress(f"{self.name} elected another leader during {workload}")
            self.leader_changes += 1
        return result

    def stop_instance(self, member):
        self.processes[member].communicate()  # The end of its input shuts it down.

    def start_instance(self, member, command):
        """Returns the seconds from the launch until the instance is ready."""
        began = time.monotonic()
        self.spawn_instance(member, command)
        self.ask(member, "role")
        return time.monotonic() - began

    def start_instance_again(self, member):
        return self.start_instance(member, self.processes[member].args)

    def restart_instance(self, member):
        self.stop_instance(member)
        return self.start_instance_again(member)


class Pawl(Instances):
    def __init__(self, name="Pawl", members=MEMBERS, engine="rocksdb", **settings):
        super().__init__(name, members, engine=engine, **settings)
        self.settings["kek"] = self.path("all", ".kek")

    def start(self):
        database = run(*self.command("create", self.members[0])).strip()
        for member in self.members:
            cluster = {} if self.members == STANDALONE else self.cluster_settings(member, database)
            self.spawn_instance(member, self.command("pawl", member, **cluster))

    def cluster_settings(self, member, database):
        return {
            "database": database,
            "raft": f"{HOST}:{self.peer_ports[member]}",
            "http": f"{HOST}:{self.ports[member]}",
            "peers": ",".join(f"{HOST}:{port}" for port in self.ports.values()),
            "certificate": f"certs/{member}.pem",
            "key": f"certs/{member}.key",
            "ca": MEMBERS_CA,
        }


class TunedPawl(Pawl):
    """Has the settings that docs/guides/tune-the-jvm.md gives for 100,000 of YCSB's records."""

    def __init__(self, name="Pawl, tuned", members=MEMBERS, aot_cache=True):
        super().__init__(name, members, heap_mb=350, cacheMb=150)
        self.class_path = class_path_of_jars()
        self.java_options = ["-XX:+UseCompactObjectHeaders", "-XX:TrimNativeHeapInterval=5000"]
        if aot_cache:
            # With AOTMode=on, the JVM exits rather than run without the cache.
            self.java_options += [f"-XX:AOTCache={train_aot_cache()}", "-XX:AOTMode=on"]


@functools.cache
def class_path_of_jars():
    """An AOT cache cannot hold classes from a directory."""
    classes, libraries = build(CHECKOUT).split(":", 1)
    return f"{shutil.make_archive('application', 'zip', classes)}:{libraries}"


@functools.cache
def train_aot_cache():
    """Records a standalone node that restarts on a few rows, and then reads and updates them."""
    cache = Path("application.aot").resolve()
    node = TunedPawl("the AOT cache's training", STANDALONE, aot_cache=False)
    (member,) = node.members
    with running([node]):
        node.load(10_000)
        node.run_workload("A", threads=32, seconds=3)
        node.stop_instance(member)
        node.java_options += [f"-XX:AOTCacheOutput={cache}", "-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching"]
        node.start_instance(member, node.command("pawl", member))
        node.run_workload("A", threads=32, seconds=3)
        node.stop_instance(member)
    return cache


class Library(Instances):
    """H2 or SQLCipher, in one process."""

    def __init__(self, name, system, **settings):
        super().__init__(name, STANDALONE, **settings)
        self.system = system

    def start(self):
        (member,) = self.members
        self.spawn_instance(member, self.command(self.system, member))


class Ignite(Instances):
    """The heap and the data region share the 512 MB that the other systems have as their heap."""

    OPENED_PACKAGES = [
        "java.base/java.io",
        "java.base/java.lang",
        "java.base/java.lang.invoke",
        "java.base/java.nio",
        "java.base/java.util",
        "java.base/java.util.concurrent",
        "java.base/java.util.concurrent.locks",
        "java.base/jdk.internal.access",
        "java.base/jdk.internal.misc",
        "java.base/sun.nio.ch",
        "java.management/com.sun.jmx.mbeanserver",
        "jdk.management/com.sun.management.internal",
    ]
    PASSWORD = "benchmark"

    java_options = [
        "-Djava.net.preferIPv4Stack=true",
        "-DIGNITE_UPDATE_NOTIFIER=false",
        *(f"--add-opens={package}=ALL-UNNAMED" for package in OPENED_PACKAGES),
    ]

    def __init__(self, name, **settings):
        super().__init__(name, heap_mb=256, **settings)

    def start(self):
        require("openssl", "Install OpenSSL 3.")
        trust_store, master_key = self.path("ca", ".p12"), self.path("master", ".p12")
        self.keytool(trust_store, "-importcert", "-noprompt", "-file", MEMBERS_CA)
        self.keytool(master_key, "-genseckey", "-alias", "ignite.master.key", "-keyalg", "AES", "-keysize", 256)
        for member in self.members:
            command = self.command(
                "ignite",
                member,
                discovery=f"{HOST}:{self.ports[member]}",
                communication=f"{HOST}:{self.peer_ports[member]}",
                peers=",".join(f"{HOST}:{port}" for port in self.ports.values()),
                keyStore=self.write_key_store(member),
                trustStore=trust_store,
                masterKey=master_key,
                # When every commit is synced, blocking file I/O is the faster kind.
                IGNITE_USE_ASYNC_FILE_IO_FACTORY=str("defaults" in self.settings).lower(),
            )
            self.spawn_instance(member, command)

    def keytool(self, store, *arguments):
        run("keytool", *arguments, "-keystore", store, "-storepass", self.PASSWORD)

    def write_key_store(self, member):
        store = self.path(member, ".p12")
        pem_files = ["-in", f"certs/{member}.pem", "-inkey", f"certs/{member}.key"]
        run("openssl", "pkcs12", "-export", *pem_files, "-out", store, "-passout", f"pass:{self.PASSWORD}")
        return store


class Etcd(Instances):
    """Has a server beside each instance."""

    def start(self):
        require("etcd", "Install it, or leave it out with --systems.")
        key = self.path("all", ".key")
        key.write_bytes(os.urandom(32))
        for member in self.members:
            self.spawn_server(member)
        for member in self.members:
            self.wait_for(member, lambda: self.get(member, "/health"))
            endpoint = url(self.ports[member])
            self.spawn_instance(member, self.command("etcd", member, endpoint=endpoint, ca=MEMBERS_CA, key=key))

    def spawn_server(self, member):
        peers = ",".join(f"{name}={url(port)}" for name, port in self.peer_ports.items())
        self.spawn(
            f"{member}-server",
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
            "--auto-compaction-retention=1m",
        )
