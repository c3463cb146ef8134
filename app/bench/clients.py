"""Clients for the loads that wrk and h2load cannot generate.

Neither tool can send a mix of requests on a fixed schedule, and h2load cannot vary a request's body.
"""

import contextlib
import http.client
import itertools
import queue
import socket
import struct
import time
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

HOST = "127.0.0.1"
TIMEOUT_SECONDS = 30


class Failure(Exception):
    """The benchmark cannot produce a valid result."""


class Sample(NamedTuple):
    per_second: float
    p99_ms: float

    @classmethod
    def of(cls, latencies, seconds):
        return cls(len(latencies) / seconds, percentile_ms(latencies, 99))


def percentile_ms(latencies, percent):
    """Returns a percentile of latencies that are given in seconds."""
    return 1000 * sorted(latencies)[len(latencies) * percent // 100]


class HttpConnection:
    """An HTTP/1.1 connection. A request is a method, a path and a body."""

    def __init__(self, port, tls, headers):
        self.headers = headers
        self.client = http.client.HTTPSConnection(HOST, port, timeout=TIMEOUT_SECONDS, context=tls)
        self.client.connect()

    def close(self):
        self.client.close()

    def call(self, method, path, body):
        """Returns the response body. Fails unless the status is 2xx."""
        try:
            self.client.request(method, path, body, self.headers)
            response = self.client.getresponse()
            content = response.read().decode()
        except http.client.HTTPException as error:
            raise Failure(f"{method} {path} failed: {error!r}") from error
        if response.status // 100 != 2:
            raise Failure(f"{method} {path} returned {response.status}: {content}")
        return content


class GrpcConnection:
    """Enough of HTTP/2 (RFC 9113) for small unary calls. A request comes from grpc_request().

    A general-purpose Python client would take too much CPU time from the servers.
    """

    DATA, HEADERS, RST_STREAM, SETTINGS, PING, GOAWAY, WINDOW_UPDATE = 0, 1, 3, 4, 6, 7, 8
    END_STREAM, ACK, END_HEADERS = 1, 1, 4
    FRAME = struct.Struct(">IBI")  # The length and type, the flags, and the stream.
    INITIAL_WINDOW, MAX_WINDOW = 2**16 - 1, 2**31 - 1

    def __init__(self, port, tls):
        plain = socket.create_connection((HOST, port), TIMEOUT_SECONDS)
        plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, True)
        self.socket = tls.wrap_socket(plain, server_hostname=HOST)
        self.streams = itertools.count(1, 2)
        self.with_response = set()
        self.input = bytearray()
        self.output = bytearray(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n")
        self.enqueue(self.SETTINGS, 0, 0, b"")
        # Flow control never applies: the requests in flight fit into the server's initial window,
        # and all the responses of a run fit into this one.
        increment = self.MAX_WINDOW - self.INITIAL_WINDOW
        self.enqueue(self.WINDOW_UPDATE, 0, 0, increment.to_bytes(4, "big"))
        self.flush()

    def close(self):
        self.socket.close()

    def call(self, headers, message):
        stream = self.start(headers, message)
        while stream not in self.poll():
            pass

    def start(self, headers, message):
        """Queues a call for the next poll(), and returns its stream."""
        stream = next(self.streams)
        self.enqueue(self.HEADERS, self.END_HEADERS, stream, headers)
        self.enqueue(self.DATA, self.END_STREAM, stream, message)
        return stream

    def poll(self):
        """Waits for input, and returns the streams whose calls it completes."""
        self.flush()
        completed = []
        for kind, flags, stream, payload in self.receive():
            if kind == self.DATA and payload:
                self.with_response.add(stream)
            elif kind == self.HEADERS and flags & self.END_STREAM:
                # A failed call has no response message, so the trailers need not be decoded.
                if stream not in self.with_response:
                    raise Failure("A gRPC call failed.")
                self.with_response.remove(stream)
                completed.append(stream)
            elif kind in (self.SETTINGS, self.PING) and not flags & self.ACK:
                self.enqueue(kind, self.ACK, 0, payload if kind == self.PING else b"")
            elif kind in (self.RST_STREAM, self.GOAWAY):
                raise Failure(f"The gRPC server aborted stream {stream}: {bytes(payload)}")
        return completed

    def enqueue(self, kind, flags, stream, payload):
        self.output += self.FRAME.pack(len(payload) << 8 | kind, flags, stream) + payload

    def flush(self):
        if self.output:
            self.socket.sendall(self.output)
            self.output.clear()

    def receive(self):
        if not (received := self.socket.recv(2**14)):
            raise Failure("The gRPC server closed the connection.")
        self.input += received
        while len(self.input) >= self.FRAME.size:
            length_and_kind, flags, stream = self.FRAME.unpack_from(self.input)
            length, kind = divmod(length_and_kind, 256)
            end = self.FRAME.size + length
            if len(self.input) < end:
                return
            yield kind, flags, stream, self.input[self.FRAME.size : end]
            del self.input[:end]


def grpc_request(path, *fields):
    """Encodes the headers, and a protobuf message whose fields 1, 2, ... are strings."""
    headers = {
        ":method": "POST",
        ":scheme": "https",
        ":authority": HOST,
        ":path": path,
        "content-type": "application/grpc",
        "te": "trailers",
    }
    # Below 127 bytes, HPACK encodes a literal string as protobuf does.
    block = b"".join(b"\0" + string(name) + string(value) for name, value in headers.items())
    message = b"".join(varint(n << 3 | 2) + string(field) for n, field in enumerate(fields, 1))
    return block, b"\0" + len(message).to_bytes(4, "big") + message


def string(text):
    return varint(len(text)) + text.encode("ascii")


def varint(number):
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def multiplexed_load(connection, next_request, streams, seconds):
    """Keeps this many calls in flight on one gRPC connection."""
    began = time.monotonic()
    in_flight = {connection.start(*next_request()): began for _ in range(streams)}
    latencies = []
    while in_flight:
        for stream in connection.poll():
            now = time.monotonic()
            latencies.append(now - in_flight.pop(stream))
            if now < began + seconds:
                in_flight[connection.start(*next_request())] = now
    return Sample.of(latencies, time.monotonic() - began)


def concurrent_load(action, clients, seconds):
    """Has each client repeat the action as fast as it can."""
    began = time.monotonic()

    def repeat():
        latencies = []
        while (sent := time.monotonic()) < began + seconds:
            action()
            latencies.append(time.monotonic() - sent)
        return latencies

    with ThreadPoolExecutor(clients) as executor:
        futures = [executor.submit(repeat) for _ in range(clients)]
    latencies = [latency for future in futures for latency in future.result()]
    return Sample.of(latencies, time.monotonic() - began)


def steady_load(connect, connections, requests, per_second):
    """Sends the requests on a fixed schedule, and returns their latencies in order.

    Latency counts from when a request was due, even if no connection was free then. A stall thus
    shows in every request that it delays, which avoids coordinated omission.
    """
    idle = queue.SimpleQueue()

    def send(request, due):
        connection = idle.get()
        try:
            connection.call(*request)
            return time.monotonic() - due
        finally:
            idle.put(connection)

    with contextlib.ExitStack() as cleanup:
        for _ in range(connections):
            idle.put(cleanup.enter_context(contextlib.closing(connect())))
        executor = ThreadPoolExecutor(connections)
        cleanup.callback(executor.shutdown, cancel_futures=True)
        began = time.monotonic()
        futures = []
        for number, request in enumerate(requests):
            due = began + number / per_second
            time.sleep(max(0, due - time.monotonic()))
            futures.append(executor.submit(send, request, due))
        return [future.result() for future in futures]
