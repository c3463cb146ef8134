"""What every benchmark script needs: its options, a working directory and other programs."""

import argparse
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time


class Failure(Exception):
    """The benchmark cannot produce a valid result."""


def run(*command):
    """Runs a command to completion, and returns its standard output."""
    done = subprocess.run([str(word) for word in command], input=b"", capture_output=True)
    if done.returncode != 0:
        output = (done.stdout[-500:] + done.stderr).decode(errors="replace")
        raise Failure(f"{command[0]} exited with {done.returncode}:\n{output}")
    return done.stdout.decode()


def seconds_of(action):
    began = time.monotonic()
    action()
    return time.monotonic() - began


def progress(message):
    print(message, file=sys.stderr, flush=True)


def require(program, advice):
    if not shutil.which(program):
        raise Failure(f"{program} is not on the PATH. {advice}")


def argument_parser(description):
    """Returns a parser of the options that decide how long a benchmark takes."""
    parser = argparse.ArgumentParser(
        description=description, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--runs", type=int, default=3, help="runs of each case (default: 3)")
    parser.add_argument("--seconds", type=int, default=4, help="length of a run (default: 4)")
    parser.add_argument(
        "--warm-up",
        type=int,
        default=30,
        metavar="SECONDS",
        help="the warm-up of each JVM, for --fairness and --scale (default: %(default)s)",
    )
    return parser


def parse(parser):
    arguments = parser.parse_args()
    if arguments.warm_up < 0 or arguments.seconds < 1 or arguments.runs < 1:
        parser.error("--seconds and --runs must be at least 1, and --warm-up at least 0")
    return arguments


def main(benchmark, arguments):
    """Runs a benchmark in a temporary directory, which is deleted however the benchmark ends."""
    for stop in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(stop, lambda number, frame: sys.exit(128 + number))  # Runs the cleanup.
    for name in list(os.environ):
        # The caller's client and server settings must not reach these clusters.
        if name.startswith(("PAWL_", "ETCD_")) and name != "PAWL_JAVA_OPTS":
            del os.environ[name]
    try:
        with tempfile.TemporaryDirectory(prefix="pawl-bench-") as directory:
            os.chdir(directory)
            benchmark(arguments)
    except (Failure, OSError) as failure:
        sys.exit(f"compare: {failure}")
