"""Collects measurements, and prints them as Markdown tables."""

import statistics
from collections import defaultdict
from typing import NamedTuple


class Request(NamedTuple):
    """A completed request. Times are in microseconds."""

    caller: int
    due: int
    latency: int


def per_second(requests):
    return len(requests) * 1e6 / max(request.due + request.latency for request in requests)


def percentile_ms(requests, percent):
    latencies = sorted(request.latency for request in requests)
    return latencies[len(latencies) * percent // 100] / 1000


class Table:
    """Has a column for each system, and the ratios of the first system to the others."""

    def __init__(self, caption, labels, style, ratios=True):
        self.caption = caption
        self.labels = labels
        self.style = style
        self.ratios = ratios
        self.rows = defaultdict(lambda: defaultdict(list))

    def add(self, system, value, *labels):
        self.rows[labels][system].append(value)

    def print(self):
        first, *others = systems = list(next(iter(self.rows.values())))
        compared = others if self.ratios else []
        header = [*self.labels, *systems, *(f"{first} / {other}" for other in compared)]
        print(f"{self.caption}:\n")
        print_row(header)
        print_row(["---"] + ["---:"] * (len(header) - 1))
        for labels, values in self.rows.items():
            ratios = [[a / b for a, b in zip(values[first], values[other])] for other in compared]
            print_row(
                [str(label) for label in labels]
                + [spread(values[system], self.style) for system in systems]
                + [spread(ratio, ".2f") for ratio in ratios]
            )
        print(flush=True)


def print_row(cells):
    print("| " + " | ".join(cells) + " |")


def spread(values, style):
    """Formats values as 'median (minimum–maximum)'."""
    if not values:
        return ""
    if len(values) == 1:
        return f"{values[0]:{style}}"
    return f"{statistics.median(values):{style}} ({min(values):{style}}–{max(values):{style}})"
