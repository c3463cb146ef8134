// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.load;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.google.common.net.InetAddresses;
import com.google.common.primitives.Bytes;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.harness.Jvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import javax.net.SocketFactory;

/**
 * Every known kind of hostile client. Each repeats one request, ignores {@code Retry-After}, and
 * reconnects.
 *
 * <p>They run in a process of their own. In the test's JVM, every garbage collection would make the
 * well-behaved client wait for hundreds of their threads.
 */
final class Flood {
  /** 1 MB of JSON that takes 20 times as much memory once it is parsed. */
  static final String NESTED =
      "{\"data\":{\"pad\":\"%s\",\"a\":[%s0]}}"
          .formatted(
              "x".repeat(600_000),
              ("{\"\":".repeat(20) + "{}" + "}".repeat(20) + ",").repeat(4000));

  private static final String REFUSED_DELETIONS =
      transaction("{\"delete\": \"low/%04d" + "x".repeat(500) + "\"}");

  /**
   * Another host, as far as the nodes can tell. Before a handshake, they can only tell clients
   * apart by address.
   */
  private static final InetAddress SOURCE = InetAddresses.forString("127.0.0.2");

  /** The statuses seen so far, as "attack status", or "attack closed" if there was no response. */
  private final Set<String> outcomes = ConcurrentHashMap.newKeySet();

  private final ExecutorService senders =
      Executors.newCachedThreadPool(new ThreadFactoryBuilder().setDaemon(true).build());

  /** A flood in progress. It also ends if this JVM does. */
  record Running(Process process) implements AutoCloseable {
    /** Ends the flood, and returns its outcomes. */
    List<String> stop() throws IOException {
      process.getOutputStream().close();
      return process.inputReader().lines().toList();
    }

    @Override
    public void close() {
      process.destroyForcibly().onExit().join();
    }
  }

  /** What a client does once it has sent its request. */
  private enum Then {
    /** Reads the response, and sends the request again. */
    REPEAT,
    /** Disconnects without waiting for the response. */
    DISCONNECT,
    /** Keeps the connection open, and reads nothing. */
    STALL
  }

  static Running launch(Path ca, String token, List<Integer> ports) throws IOException {
    // An attacker has CPUs of its own. At equal priority, its hundreds of threads would take three
    // quarters of the cluster's, and leave an event loop with 3% of a core.
    List<String> command = new ArrayList<>(List.of("nice", "-n", "10"));
    command.addAll(Jvm.command(Flood.class, List.of("-Xmx512m", "-XX:TieredStopAtLevel=4")));
    command.addAll(List.of(ca.toString(), token));
    ports.forEach(port -> command.add(port.toString()));
    return new Running(new ProcessBuilder(command).redirectError(Redirect.DISCARD).start());
  }

  /** Floods until standard input closes. The arguments are those of {@link #launch}. */
  public static void main(String[] args) throws IOException, GeneralSecurityException {
    Flood flood = new Flood();
    SocketFactory tls = FleetTest.socketsTrusting(Path.of(args[0]));
    for (int i = 2; i < args.length; i++) {
      flood.floodWithToken(tls, Integer.parseInt(args[i]), args[1]);
      flood.floodAnonymously(tls, Integer.parseInt(args[i]));
    }
    System.in.readAllBytes();
    flood.outcomes.stream().sorted().forEach(System.out::println);
  }

  private void floodWithToken(SocketFactory tls, int port, String token) {
    byte[] changes = request("GET /v1/changes?prefix=low/&after=0", token, "");
    byte[] patch = request("PATCH /v1/secret/data/low/a", token, NESTED);
    byte[] storedJson = request("GET /v1/secret/data/low/nested", token, "");
    byte[] deletions = request("POST /v1/transactions", token, REFUSED_DELETIONS);
    byte[] reads =
        new String(request("GET /v1/values/low/large", token, ""), UTF_8)
            .repeat(99)
            .getBytes(UTF_8);
    start("changes", tls, port, 16, changes, Then.STALL);
    start("json", tls, port, 24, patch, Then.REPEAT);
    start("stored json", tls, port, 4, storedJson, Then.REPEAT);
    start("deletions", tls, port, 4, deletions, Then.REPEAT);
    start("unread", tls, port, 4, reads, Then.STALL);
  }

  private void floodAnonymously(SocketFactory tls, int port) {
    byte[] upload = request("PUT /v1/values/a", "made-up", "x".repeat(2_000_000));
    byte[] junk = request("GET /" + "%01".repeat(600), "made-up", "");
    byte[] partialHandshake = {22, 3, 1};
    start("upload", tls, port, 8, upload, Then.REPEAT);
    start("abandoned upload", tls, port, 16, upload, Then.DISCONNECT);
    start("junk", tls, port, 2, junk, Then.REPEAT);
    start("handshake", SocketFactory.getDefault(), port, 100, partialHandshake, Then.STALL);
  }

  static String transaction(String change) {
    return IntStream.range(0, 1000)
        .mapToObj(change::formatted)
        .collect(joining(",", "{\"changes\": [", "]}"));
  }

  private static byte[] request(String line, String token, String body) {
    byte[] content = body.getBytes(UTF_8);
    String head =
        "%s HTTP/1.1\r\nX-Vault-Token: %s\r\nContent-Length: %s\r\n\r\n"
            .formatted(line, token, content.length);
    return Bytes.concat(head.getBytes(UTF_8), content);
  }

  private void start(
      String attack, SocketFactory factory, int port, int clients, byte[] request, Then then) {
    for (int i = 0; i < clients; i++) {
      Thread client =
          new Thread(
              () -> {
                while (true) {
                  connect(attack, factory, port, request, then);
                }
              });
      client.setDaemon(true);
      client.start();
    }
  }

  private void connect(String attack, SocketFactory factory, int port, byte[] request, Then then) {
    try (Socket socket = factory.createSocket("127.0.0.1", port, SOURCE, 0)) {
      if (then == Then.REPEAT) {
        repeat(attack, socket, request);
      } else {
        socket.getOutputStream().write(request);
        // Paced, because the clients share their cores with the cluster.
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(then == Then.STALL ? 10_000 : 300));
      }
    } catch (IOException | ExecutionException closed) {
      outcomes.add(attack + " closed");
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(300));
    }
  }

  /**
   * Sends a request again and again, until the connection fails. It reads while it sends, because a
   * node refuses an upload after its head. On a busy machine, the rest may not arrive before the
   * node gives up on the connection.
   */
  private void repeat(String attack, Socket socket, byte[] request)
      throws IOException, ExecutionException {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
    while (true) {
      Future<?> sent =
          senders.submit(
              () -> {
                socket.getOutputStream().write(request);
                return null;
              });
      outcomes.add(attack + " " + readResponse(in));
      var unused = Uninterruptibles.getUninterruptibly(sent);
    }
  }

  /** Returns the status. Of a stream, it returns nothing until the stream has ended. */
  private static String readResponse(BufferedReader in) throws IOException {
    String status = readLine(in).substring("HTTP/1.1 ".length(), "HTTP/1.1 200".length());
    long length = 0;
    for (String header = readLine(in); !header.isEmpty(); header = readLine(in)) {
      if (header.startsWith("content-length: ")) {
        length = Long.parseLong(header.substring("content-length: ".length()));
      } else if (header.startsWith("transfer-encoding: ")) {
        length = Long.MAX_VALUE;
      }
    }
    if (in.skip(length) < length) {
      throw new IOException("The response is incomplete.");
    }
    return status;
  }

  private static String readLine(BufferedReader in) throws IOException {
    String line = in.readLine();
    if (line == null) {
      throw new IOException("The node has closed the connection.");
    }
    return line;
  }
}
