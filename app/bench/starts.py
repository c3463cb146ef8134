"""Measures how long a standalone node takes from the launch of its JVM until it is ready.

The systems take turns in opening the same data directory, which is in the page cache.
"""

import contextlib

from application import STANDALONE, Pawl, TunedPawl
from report import Table
from script import progress
from turns import alternate

(NODE,) = STANDALONE
LOG_MB = 200
THREADS = 32

# A log grows only as large as the snapshot before it, so these records must take more than LOG_MB.
RECORDS = 220_000


def log_mb(node):
    """Counts the closed segments, because the open one may be renamed at any time."""
    return sum(segment.stat().st_size for segment in node.path(NODE).glob("*/log/*/current/log_[0-9]*")) / 1e6


def write_long_log(node):
    node.load(RECORDS)
    node.ask(NODE, "bulk", "snapshot")
    progress(f"Writing {LOG_MB} MB of updates to the log")
    node.start_workload(NODE, "UPDATES", THREADS)
    node.wait_for("a long log", lambda: log_mb(node) >= LOG_MB)
    node.finish_workload(NODE)


class Starts:
    def __init__(self, systems, runs):
        self.systems = systems
        self.runs = runs
        method = f"median and range of {runs} runs"
        self.seconds = Table(f"Seconds until a standalone node is ready, {method}", ["Log"], ".2f")
        self.cpu_seconds = Table(f"CPU seconds until then, {method}", ["Log"], ".2f")

    def measure(self, owner):
        """Stops the node that has written a data directory, and starts each system on it."""
        owner.stop_instance(NODE)
        owner.stop()
        label = f"{log_mb(owner):.0f} MB"
        progress(f"Measuring starts with {label} of log")
        for system in alternate(self.systems, self.runs):
            command = system.command("pawl", NODE, data=owner.path(NODE), kek=owner.settings["kek"])
            self.seconds.add(system.name, system.start_instance(NODE, command), label)
            self.cpu_seconds.add(system.name, system.cpu_seconds(), label)
            system.stop_instance(NODE)
            system.stop()


def compare(arguments):
    systems = [TunedPawl(members=STANDALONE), Pawl(members=STANDALONE)]
    if arguments.baseline:
        systems.append(Pawl("Baseline", STANDALONE, checkout=arguments.baseline))
    owner = systems[-1]  # A baseline may be unable to read the files of a later release.
    starts = Starts(systems, arguments.runs)
    with contextlib.ExitStack() as cleanup:
        for system in systems:
            cleanup.callback(system.stop)
        owner.launch()
        starts.measure(owner)
        owner.start_instance(NODE, owner.command("pawl", NODE))
        write_long_log(owner)
        starts.measure(owner)
    starts.seconds.print()
    starts.cpu_seconds.print()
