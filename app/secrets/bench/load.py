"""Builds and runs the load generator, load.c."""

import struct
import subprocess
from pathlib import Path
from typing import NamedTuple

HOST = "127.0.0.1"
MEMBERS_CA = "certs/members-ca.pem"

# Stands for a secret's name in a request.
NAME = "#" * 16


class Failure(Exception):
    """The benchmark cannot produce a valid result."""


def run(*command, stdin=b""):
    """Runs a command to completion, and returns its standard output."""
    done = subprocess.run([str(word) for word in command], input=stdin, capture_output=True)
    if done.returncode != 0:
        output = (done.stdout[-500:] + done.stderr).decode(errors="replace")
        raise Failure(f"{command[0]} exited with {done.returncode}:\n{output}")
    return done.stdout.decode()


def build():
    """Compiles the generator into the working directory."""
    source = Path(__file__).with_name("load.c")
    try:
        run("cc", "-O2", "-Wall", "-o", "load", source, "-lssl", "-lcrypto", "-lnghttp2")
    except (Failure, FileNotFoundError) as failure:
        raise Failure(f"{failure}\nRun: apt-get install gcc libnghttp2-dev libssl-dev") from failure


class Request(NamedTuple):
    """A completed request. Times are in microseconds."""

    template: int
    due: int
    latency: int


def generate(port, protocol, templates, connections, names=1, count=0, rate=0, seconds=0):
    """Sends requests, and returns them once all have succeeded.

    protocol "http" or "grpc".
    seconds  For this long, send requests for random names among the first `names`,
    rate     at this many per second, or else as fast as the server responds.
    count    Instead, send one request for each of this many names after the first `names`.
    """
    stdin = b"".join(struct.pack("I", len(template)) + template for template in templates)
    arguments = port, MEMBERS_CA, protocol, connections, names, count, rate, seconds
    output = run("./load", *arguments, stdin=stdin)
    return [Request(*map(int, line.split())) for line in output.splitlines()]


def per_second(requests):
    return len(requests) * 1e6 / max(request.due + request.latency for request in requests)


def percentile_ms(requests, percent):
    latencies = sorted(request.latency for request in requests)
    return latencies[len(latencies) * percent // 100] / 1000


def http_template(method, path, body="", token=None):
    headers = [f"{method} {path} HTTP/1.1", f"Host: {HOST}"]
    headers += [f"X-Vault-Token: {token}"] if token else []
    headers += [f"Content-Length: {len(body)}"] if body else []
    return "\r\n".join([*headers, "", body]).encode("ascii")


def grpc_template(path, *fields):
    """Encodes a call with a protobuf message whose fields 1, 2, ... are strings."""
    message = b"".join(
        varint(number << 3 | 2) + varint(len(field)) + field.encode("ascii")
        for number, field in enumerate(fields, 1)
    )
    return path.encode("ascii") + b"\0" + struct.pack(">BI", 0, len(message)) + message


def varint(number):
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)
