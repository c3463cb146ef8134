"""Measures what a system's processes use: CPU time, the JIT compilers' part of it, and heap.

On a small machine, the compilers can take a third of the CPU time for minutes, and code that they
have yet to optimize is slow everywhere. A rate therefore says little unless their share is known.
The other two figures, divided by the operations, vary far less between runs than a rate does.
"""

import os
import socket
from pathlib import Path
from typing import NamedTuple

TICKS_PER_SECOND = os.sysconf("SC_CLK_TCK")

# Linux truncates the names of HotSpot's threads, such as "C2 CompilerThread0".
COMPILER_THREAD = "CompilerThre"


class Usage(NamedTuple):
    cpu_seconds: float = 0
    compiler_seconds: float = 0  # Is a part of cpu_seconds.
    allocated_bytes: int = 0

    def plus(self, other):
        return Usage(*(mine + theirs for mine, theirs in zip(self, other)))

    def since(self, earlier):
        return Usage(*(now - before for now, before in zip(self, earlier)))

    def compiler_share(self):
        return self.compiler_seconds / self.cpu_seconds


def cpu_seconds_of(task):
    """Takes the directory of a process or a thread in /proc."""
    fields = (task / "stat").read_text().rpartition(")")[2].split()
    user, system = fields[11:13]
    return (int(user) + int(system)) / TICKS_PER_SECOND


def usage_of_jvm(pid):
    """The JVM must run MeteredApplication, and must not end any of its compiler threads."""
    process = Path(f"/proc/{pid}")
    return Usage(cpu_seconds_of(process), compiler_seconds_of(process), allocated_bytes_of(pid))


def compiler_seconds_of(process):
    seconds = 0
    for thread in (process / "task").iterdir():
        try:
            if COMPILER_THREAD in (thread / "comm").read_text():
                seconds += cpu_seconds_of(thread)
        except (FileNotFoundError, ProcessLookupError):
            pass  # The thread has just ended, so it was no compiler's.
    return seconds


def allocated_bytes_of(pid):
    with socket.socket(socket.AF_UNIX) as meter:
        meter.connect(f"{pid}.meter")
        return int(meter.makefile().read())
