"""Runs YCSB's core workloads on Pawl and on its peers, on three members and on one node.

A JVM is measured twice. Its first minute begins when the records have been loaded. Its steady state
begins once the JIT compilers need only a small share of the CPU time, or when the wait for that has
reached its limit. The results say which of the two it was.
"""

import os
import statistics
import time
from functools import partial, reduce

from application import STANDALONE, Etcd, Ignite, Library, Pawl, TunedPawl
from clusters import running
from report import Table
from script import progress, seconds_of
from turns import alternate, settle, take_turns
from usage import Usage

RECORDS = 100_000
THREADS = 32
WARM_UP_RUN_SECONDS = 3
FIRST_MINUTE_SECONDS = 60
IDLE_SECONDS = 15

# A system is warm once the compilers take less than this share of its CPU time, for this long.
WARM_COMPILER_SHARE = 0.05
WARM_UP_ROUND_SECONDS = 15

# Pawl still deletes the results of its last writes a minute after them, and is idle only then.
AFTERMATH_SECONDS = 90

CPUS = len(os.sched_getaffinity(0))

# STALE is C with reads that need no quorum. E comes last, because it adds records.
POINT_WORKLOADS = ["A", "B", "C", "STALE", "F"]
SCANS = "E"

# Pawl comes first, so that the ratios are Pawl's.
THREE_MEMBERS = {
    "pawl": Pawl,
    "pawl-tuned": TunedPawl,
    "ignite": partial(Ignite, "Ignite"),
    "ignite-defaults": partial(Ignite, "Ignite, defaults", defaults=True),
    "ignite-sql": partial(Ignite, "Ignite, SQL", sql=True),
    "etcd": partial(Etcd, "etcd"),
}
ONE_NODE = {
    "pawl": partial(Pawl, members=STANDALONE),
    "pawl-tuned": partial(TunedPawl, members=STANDALONE),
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
    group.add_argument(
        "--max-warm-up",
        type=int,
        default=180,
        metavar="SECONDS",
        help="the longest wait for the steady state, for each member (default: %(default)s)",
    )


def workloads_of(system):
    """Ignite can scan only with an SQL index, which would cost it memory and slow down its writes.
    A cluster of its own therefore runs E."""
    if isinstance(system, Ignite):
        return [SCANS] if "sql" in system.settings else [it for it in POINT_WORKLOADS if it != "STALE"]
    if system.members == STANDALONE:
        return [it for it in POINT_WORKLOADS if it != "STALE"] + [SCANS]
    return [*POINT_WORKLOADS, SCANS]


class Comparison:
    def __init__(self, systems, arguments):
        self.systems = systems
        self.arguments = arguments
        method = f"median and range of {arguments.runs} runs of {arguments.seconds} s"
        table = partial(Table, labels=["Workload"], systems=[system.name for system in systems])
        self.first_minute = table("Operations per second in the first minute, in one run", style=",.0f")
        self.warm_ups = table("The wait for the steady state", labels=["Figure"], style=",.0f", ratios=False)
        self.rates = table(f"Operations per second on {CPUS} CPUs, {method}", style=",.0f")
        self.cpu = table(f"CPU time of an operation in µs, without the JIT compilers, {method}", style=",.1f")
        self.allocation = table(f"Allocation of an operation in kB, {method}", style=",.1f")
        self.compilers = table(f"The JIT compilers' percentage of the CPU time, {method}", style=".0f", ratios=False)
        self.p99 = table(f"p99 latency in ms, {method}", style=",.3f")
        self.costs = table("Other costs", labels=["Figure"], style=",.1f")

    def rotate(self, system, workloads, seconds):
        """Runs the workloads in turn, without a pause in which the compilers could catch up.
        Returns the results of each workload."""
        results = {workload: [] for workload in workloads}
        for number in range(seconds // WARM_UP_RUN_SECONDS):
            workload = workloads[number % len(workloads)]
            results[workload].append(system.run_workload(workload, THREADS, WARM_UP_RUN_SECONDS, self.arguments.role))
        return results

    def measure_first_minute(self, system):
        progress(f"Measuring the first minute of {system.name}")
        workloads = [it for it in workloads_of(system) if it in POINT_WORKLOADS]
        if workloads:
            for workload, results in self.rotate(system, workloads, FIRST_MINUTE_SECONDS).items():
                self.first_minute.add(system.name, statistics.mean(it.per_second() for it in results), workload)

    def warm_up(self, system, workloads, label):
        """The members of a cluster share the CPUs, so their compilers may take longer."""
        limit = self.arguments.max_warm_up * len(system.members)
        seconds = 0
        while True:
            results = self.rotate(system, workloads, WARM_UP_ROUND_SECONDS).values()
            share = reduce(Usage.plus, (it.usage for runs in results for it in runs)).compiler_share()
            seconds += WARM_UP_ROUND_SECONDS
            progress(f"Warming up {system.name}: after {seconds} s, the compilers take {share:.0%}")
            if share < WARM_COMPILER_SHARE or seconds >= limit:
                break
        self.warm_ups.add(system.name, seconds, f"Before {label}, s")
        self.warm_ups.add(system.name, 100 * share, f"Before {label}, the compilers' percentage at its end")

    def measure_workloads(self, workloads, label):
        for system in self.systems:
            if own := [it for it in workloads if it in workloads_of(system)]:
                settle(self.systems)
                self.warm_up(system, own, label)
        for number in range(self.arguments.runs):
            for workload in workloads:
                able = [system for system in self.systems if workload in workloads_of(system)]
                for system in take_turns(able, number):
                    self.measure_run(system, workload)

    def measure_run(self, system, workload):
        result = system.run_workload(workload, THREADS, self.arguments.seconds, self.arguments.role)
        progress(f"{workload}: {system.name} {result.per_second():,.0f}/s")
        self.rates.add(system.name, result.per_second(), workload)
        self.cpu.add(system.name, result.cpu_micros_per_operation(), workload)
        self.allocation.add(system.name, result.kilobytes_per_operation(), workload)
        self.compilers.add(system.name, 100 * result.usage.compiler_share(), workload)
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
            settle(self.systems)
            system.load(RECORDS)
            self.measure_first_minute(system)
        self.measure_workloads(POINT_WORKLOADS, "the point workloads")
        self.measure_memory()
        if self.systems[0].members == STANDALONE:
            self.measure_restarts()
        else:
            self.measure_idle_cpu()
            self.measure_rekeys()
        self.measure_workloads([SCANS], "the scans")
        steady_state = (self.rates, self.cpu, self.allocation, self.compilers, self.p99)
        for table in (self.first_minute, self.warm_ups, *steady_state, self.costs):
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
