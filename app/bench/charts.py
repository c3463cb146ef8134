#!/usr/bin/env python3
"""Draws a chart from the tables in docs/design/performance.md.

After changing those figures, run:

    app/bench/chart benchmark > docs/images/benchmark.svg
    app/bench/chart embedded > docs/images/embedded.svg
    app/bench/chart engines > docs/images/engines.svg

.ci/run fails if a chart is out of date.
"""

import sys
from pathlib import Path
from typing import NamedTuple

PAGE = Path(__file__).resolve().parents[2] / "docs/design/performance.md"

MARGIN, PANEL_WIDTH, HEADINGS_HEIGHT, ROW_HEIGHT, GROUP_GAP = 20, 280, 66, 21, 8
LABEL_WIDTH, LONGEST_BAR, BAR_HEIGHT = 72, 140, 17

# The background is opaque, because a site's theme can differ from the browser's.
STYLE = """
text { font: 13px system-ui, sans-serif; fill: #1f2328 }
.heading { font-size: 15px; font-weight: 600 }
.note { fill: #59636e }
.card { fill: #fff; stroke: #d1d9e0 }
.bar { fill: #8c959f }
.first { fill: #0969da }
@media (prefers-color-scheme: dark) {
  text { fill: #f0f6fc }
  .note { fill: #9198a1 }
  .card { fill: #0d1117; stroke: #3d444d }
  .bar { fill: #6e7681 }
  .first { fill: #4493f8 }
}
"""


class Bar(NamedTuple):
    label: str
    figure: str  # As the page prints it.

    def value(self):
        return float(self.figure.replace(",", ""))


class Chart(NamedTuple):
    title: str
    footnote: str
    sections: dict  # From a heading to its panels: from a title to its groups of bars.


def medians(section, caption, key, columns):
    """Returns medians from the row that starts with `key`, in a section's captioned table."""
    page = PAGE.read_text(encoding="utf-8").split(f"\n## {section}\n")[1]
    table = page[page.index(f"\n{caption}") :].strip().split("\n\n")[1]
    header, *rows = [[cell.strip() for cell in line.split("|")[1:-1]] for line in table.splitlines()]
    (row,) = [row for row in rows if row[: len(key)] == key]
    return [row[header.index(column)].split()[0] for column in columns]


def systems_chart():
    systems = ["Pawl", "etcd", "Vault"]

    def bars(caption, *key):
        return [list(map(Bar, systems, medians("Pawl, etcd and Vault", caption, [*key], systems)))]

    def at_full_load(caption, operation, connections):
        return bars(caption, f"{operation}, leader", "200,000", connections)

    return Chart(
        "Throughput, tail latency, memory use and restart time of Pawl, etcd and Vault",
        "Over a minute, Pawl writes at 0.8 times etcd's rate."
        " etcd restarts faster after fewer writes.",
        {
            "Requests per second to the leader (higher is better)": {
                "Reads, 64 connections": at_full_load("Requests per second", "read", "64"),
                "Writes, 64 connections": at_full_load("Requests per second", "write", "64"),
                "Writes, 1 connection": at_full_load("Requests per second", "write", "1"),
            },
            "Tail latency and memory (lower is better)": {
                "Read p99 in ms, 64 connections": at_full_load("p99 latency", "read", "64"),
                "Write p99 in ms, 64 connections": at_full_load("p99 latency", "write", "64"),
                "MB per member, after load": bars("Resident memory", "after load"),
            },
            "Restart of a follower, then 200 requests per second (lower is better)": {
                "Seconds to the first read": bars("Seconds from launch", "restarted follower"),
                "p99 in ms, first 15 seconds": bars("Latency in ms", "p99", "0–15"),
                "p99 in ms, next 45 seconds": bars("Latency in ms", "p99", "15–60"),
            },
        },
    )


def embedded_chart():
    systems = ["Pawl", "etcd"]

    def bars(*key):
        figures = medians("The embedded core and etcd", "Calls per second", [*key], systems)
        return [list(map(Bar, systems, figures))]

    def at_full_load(role):
        return {
            "Linearizable reads": bars(f"read, {role}", "200,000", "64"),
            "Read-modify-write": bars(f"read-modify-write, {role}", "200,000", "64"),
            "Blind writes": bars(f"blind write, {role}", "200,000", "64"),
        }

    return Chart(
        "Throughput of one application on Pawl's core and on etcd",
        "Calls per second (higher is better). All processes share two CPUs."
        " Each figure is the median of three runs.",
        {
            "64 callers on the leader": at_full_load("leader"),
            "64 callers on a follower": at_full_load("follower"),
            "Fewer callers on the leader": {
                "Reads, one at a time": bars("read, leader", "200,000", "1"),
                "Read-modify-write, one at a time": bars("read-modify-write, leader", "200,000", "1"),
                "16 callers on one row": bars("read-modify-write, leader", "1", "16"),
            },
        },
    )


def engines_chart():
    def bars(caption, *key):
        groups = []
        for size in ("1,000", "200,000", "1,000,000"):
            figures = medians("RocksDB and MVStore", caption, [*key, size], ["RocksDB", "MVStore"])
            groups.append(list(map(Bar, [size, ""], figures)))
        return groups

    return Chart(
        "RocksDB and MVStore at 1,000, 200,000 and a million secrets",
        "RocksDB is the upper, blue bar, and MVStore the lower, gray one."
        " Medians, by number of secrets.",
        {
            "Requests per second over 64 connections (higher is better)": {
                "Reads": bars("Requests per second", "read"),
                "Writes": bars("Requests per second", "write"),
            },
            "p99 latency in ms (lower is better)": {
                "Reads": bars("p99 latency", "read"),
                "Writes": bars("p99 latency", "write"),
            },
            "Per member (lower is better)": {
                "Memory in MB": bars("Resident memory"),
                "Store on disk in MB": bars("Size of the store"),
                "Seconds to restart": bars("Seconds to restart"),
            },
        },
    )


def text(x, y, content, style="label"):
    return f'<text x="{x}" y="{y}" class="{style}">{content}</text>'


def panel(x, y, title, groups):
    longest = max(bar.value() for group in groups for bar in group)
    yield text(x, y, title, "note")
    top, left = y + 10, x + LABEL_WIDTH
    for group in groups:
        for bar in group:
            width = max(1, round(LONGEST_BAR * bar.value() / longest))
            style = "first" if bar is group[0] else "bar"
            if bar.label:
                yield text(x, top + 13, bar.label)
            yield f'<rect x="{left}" y="{top}" width="{width}" height="{BAR_HEIGHT}" class="{style}"/>'
            yield text(left + width + 6, top + 13, bar.figure)
            top += ROW_HEIGHT
        top += GROUP_GAP


def draw(chart):
    y, body = MARGIN + 14, []
    for heading, panels in chart.sections.items():
        body.append(text(MARGIN, y, heading, "heading"))
        for column, (title, groups) in enumerate(panels.items()):
            body += panel(MARGIN + column * PANEL_WIDTH, y + 26, title, groups)
        y += HEADINGS_HEIGHT + sum(len(group) * ROW_HEIGHT + GROUP_GAP for group in groups)
    width, height = MARGIN + 3 * PANEL_WIDTH, y + 10
    yield f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="0 0 {width} {height}">'
    yield "<!-- Generated by app/bench/chart. -->"
    yield f"<title>{chart.title}</title>"
    yield f"<style>{STYLE}</style>"
    yield f'<rect x="0.5" y="0.5" width="{width - 1}" height="{height - 1}" rx="6" class="card"/>'
    yield from body
    yield text(MARGIN, height - MARGIN, chart.footnote, "note")
    yield "</svg>"


if __name__ == "__main__":
    charts = {"benchmark": systems_chart, "embedded": embedded_chart, "engines": engines_chart}
    if len(sys.argv) != 2 or sys.argv[1] not in charts:
        sys.exit(__doc__)
    print("\n".join(draw(charts[sys.argv[1]]())))
