"""Alternates the runs of several clusters, which all stay up."""

import time

from script import progress

# The share of one CPU below which a cluster counts as idle, and how long to wait for that.
IDLE_CPU = 0.3
MAX_SETTLE_SECONDS = 60


def settle(clusters):
    """Waits for background work, such as a compaction, so that no run pays for another's."""
    interval = 0.5
    for _ in range(int(MAX_SETTLE_SECONDS / interval)):
        before = [cluster.cpu_seconds() for cluster in clusters]
        time.sleep(interval)
        used = [cluster.cpu_seconds() - earlier for cluster, earlier in zip(clusters, before)]
        if max(used) < IDLE_CPU * interval:
            return
    progress("The clusters are still busy. Measuring anyway.")


def take_turns(clusters, run_number):
    """Yields each cluster whenever all are idle. Every other run reverses the order, so that no
    cluster is always the one that follows another case."""
    for cluster in reversed(clusters) if run_number % 2 else clusters:
        settle(clusters)
        yield cluster


def alternate(clusters, runs):
    for number in range(runs):
        yield from take_turns(clusters, number)
