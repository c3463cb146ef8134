"""Builds and runs the load generator, load.c."""

import struct
from pathlib import Path

from clusters import HOST, MEMBERS_CA
from report import Request
from script import Failure, run

# Stands for a secret's name in a request.
NAME = "#" * 16


def build():
    """Compiles the generator into the working directory."""
    source = Path(__file__).with_name("load.c")
    try:
        run("cc", "-O2", "-Wall", "-o", "load", source, "-lssl", "-lcrypto", "-lnghttp2")
    except (Failure, FileNotFoundError) as failure:
        raise Failure(f"{failure}\nRun: apt-get install gcc libnghttp2-dev libssl-dev") from failure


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
