"""Runs YCSB's core workloads on Pawl and on its peers, on three members and on one node."""

import os
import time
from functools import partial

from application import STANDALONE, Etcd, Ignite, Library, Pawl
from clusters import running
from report import Table
from script import progress, seconds_of
from turns import alternate, settle, take_turns

RECORDS = 100_000
THREADS = 32
WARM_UP_RUN_SECONDS = 3
IDLE_SECONDS = 15

# Pawl still deletes the results of its last writes a minute after them, and is idle only then.
AFTERMATH_SECONDS = 90

CPUS = len(os.sched_getaffinity(0))

# STALE is C with reads that need no quorum. E comes last, because it adds records.
POINT_WORKLOADS = ["A", "B", "C", "STALE", "F"]
SCANS = "E"

# Pawl comes first, so that the ratios are Pawl's.
THREE_MEMBERS = {
    "pawl": Pawl,
    "pawl-small-heap": partial(Pawl, "Pawl, 320 MB", heap_mb=320),
    "ignite": partial(Ignite, "Ignite"),
    "ignite-defaults": partial(Ignite, "Ignite, defaults", defaults=True),
    "ignite-sql": partial(Ignite, "Ignite, SQL", sql=True),
    "etcd": partial(Etcd, "etcd"),
}
ONE_NODE = {
    "pawl": partial(Pawl, members=STANDALONE),
    "pawl-mvstore": partial(Pawl, "Pawl, MVStore", STANDALONE, "mvstore"),
    "sqlcipher": partial(Library, "SQLCipher", "sqlcipher"),
    "sqlcipher-readers": partial(Library, "SQLCipher, readers", "sqlcipher", readers=CPUS),
    "sqlcipher-defaults": partial(Library, "SQLCipher, defaults", "sqlcipher", defaults=True),
    "h2": partial(Library, "H2", "h2"),
    # With 512 MB, the changes that it has yet to save exhaust its heap.
    "h2-defaults": partial(Library, "H2, defaults", "h2", defaults=True, heap_mb=2048),
}
SYSTEMS = list({**THREE_MEMBERS, **ONE_NODE})


def add_options(group):
    group.add_argument("--members", type=int, nargs="+", choices=[3, 1], default=[3, 1], help="default: both")
    group.add_argument("--systems", nargs="+", choices=SYSTEMS, default=SYSTEMS, help="default: all")
    roles = ["leader", "follower"]
    group.add_argument("--role", choices=roles, default="leader", help="whose instance calls (default: leader)")


def workloads_of(system):
    """Ignite can scan only with an SQL index, which would cost it memory and slow down its writes.
    A cluster of its own therefore runs E."""
    if isinstance(system, Ignite):
        return [SCANS] if "sql" in system.settings else [it for it in POINT_WORKLOADS if it != "STALE"]
    if system.members == STANDALONE:
        return [it for it in POINT_WORKLOADS if it != "STALE"] + [SCANS]
    return [*POINT_WORKLOADS, SCANS]


def warm_up(system, workloads, arguments):
    """The members of a cluster share the CPUs, so their JIT compilers need more time."""
    seconds = arguments.warm_up * len(system.members)
    progress(f"Warming up {system.name} for {seconds} s")
    for number in range(seconds // WARM_UP_RUN_SECONDS):
        system.run_workload(workloads[number % len(workloads)], THREADS, WARM_UP_RUN_SECONDS, arguments.role)


class Comparison:
    def __init__(self, systems, arguments):
        self.systems = systems
        self.arguments = arguments
        method = f"median and range of {arguments.runs} runs of {arguments.seconds} s"
        names = [system.name for system in systems]
        self.rates = Table(f"Operations per second on {CPUS} CPUs, {method}", ["Workload"], ",.0f", names)
        self.p99 = Table(f"p99 latency in ms, {method}", ["Workload"], ",.3f", names)
        self.costs = Table("Other costs", ["Figure"], ",.1f", names)

    def measure_workloads(self, workloads):
        for system in self.systems:
            if own := [it for it in workloads if it in workloads_of(system)]:
                warm_up(system, own, self.arguments)
        for number in range(self.arguments.runs):
            for workload in workloads:
                able = [system for system in self.systems if workload in workloads_of(system)]
                for system in take_turns(able, number):
                    result = system.run_workload(workload, THREADS, self.arguments.seconds, self.arguments.role)
                    progress(f"{workload}: {system.name} {result.per_second():,.0f}/s")
                    self.rates.add(system.name, result.per_second(), workload)
                    self.p99.add(system.name, result.p99_micros / 1000, workload)

    def systems_with_costs(self):
        """Leaves out a system that only scans, because it has not been under load yet."""
        return [system for system in self.systems if workloads_of(system) != [SCANS]]

    def measure_memory(self):
        for system in self.systems_with_costs():
            total = sum(map(system.resident_mb, system.processes))
            self.costs.add(system.name, total / len(system.members), "Resident memory of a member, MB")

    def measure_idle_cpu(self):
        systems = self.systems_with_costs()
        time.sleep(AFTERMATH_SECONDS)
        settle(self.systems)
        for _ in range(self.arguments.runs):
            before = [system.cpu_seconds() for system in systems]
            time.sleep(IDLE_SECONDS)
            for system, earlier in zip(systems, before):
                percent = 100 * (system.cpu_seconds() - earlier) / IDLE_SECONDS
                self.costs.add(system.name, percent, "CPU time while idle, percent of one CPU")

    def measure_rekeys(self):
        able = [system for system in self.systems_with_costs() if isinstance(system, (Pawl, Ignite))]
        for system in alternate(able, self.arguments.runs):
            before = system.cpu_seconds()
            seconds = seconds_of(lambda: system.ask(system.member_with_role("leader"), "rekey"))
            self.costs.add(system.name, seconds, "Rekey, s")
            self.costs.add(system.name, system.cpu_seconds() - before, "Rekey, CPU s")

    def measure_restarts(self):
        for system in alternate(self.systems, self.arguments.runs):
            self.costs.add(system.name, system.restart_instance(system.members[0]), "Restart, s")

    def run(self):
        for system in self.systems:
            system.load(RECORDS)
        self.measure_workloads(POINT_WORKLOADS)
        self.measure_memory()
        if self.systems[0].members == STANDALONE:
            self.measure_restarts()
        else:
            self.measure_idle_cpu()
            self.measure_rekeys()
        self.measure_workloads([SCANS])
        for table in (self.rates, self.p99, self.costs):
            table.print()
        progress(f"The leader changed in {sum(system.leader_changes for system in self.systems)} runs")


def compare(arguments):
    for members in arguments.members:
        available = THREE_MEMBERS if members == 3 else ONE_NODE
        systems = [new() for name, new in available.items() if name in arguments.systems]
        if arguments.baseline:
            systems.append(available["pawl"]("Baseline", checkout=arguments.baseline))
        if systems:
            print(f"## {'Three members' if members == 3 else 'One node'}\n")
            with running(systems):
                Comparison(systems, arguments).run()
