// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.serve;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.net.InetAddresses;
import com.google.common.primitives.Bytes;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.net.SocketFactory;

/**
 * Hostile clients. Each repeats one request, ignores {@code Retry-After}, and reconnects. After
 * {@link #close}, a client ends with its current request.
 */
final class Flood implements AutoCloseable {
  /**
   * Another host, as far as the nodes can tell. Before a handshake, they can only tell clients
   * apart by address.
   */
  private static final InetAddress SOURCE = InetAddresses.forString("127.0.0.2");

  /** The status of every response, as "attack status", or "attack closed" if there was none. */
  final Multiset<String> outcomes = ConcurrentHashMultiset.create();

  private volatile boolean isStopped;

  /** What a client does once it has sent its request. */
  enum Then {
    /** Reads the response, and sends the request again. */
    REPEAT,
    /** Disconnects without waiting for the response. */
    DISCONNECT,
    /** Keeps the connection open, and reads nothing. */
    STALL
  }

  static byte[] request(String line, String token, String body) {
    byte[] content = body.getBytes(UTF_8);
    String head =
        "%s HTTP/1.1\r\nX-Vault-Token: %s\r\nContent-Length: %s\r\n\r\n"
            .formatted(line, token, content.length);
    return Bytes.concat(head.getBytes(UTF_8), content);
  }

  void start(
      String attack, SocketFactory factory, int port, int clients, byte[] request, Then then) {
    for (int i = 0; i < clients; i++) {
      Thread client =
          new Thread(
              () -> {
                lowerPriority();
                while (!isStopped) {
                  connect(attack, factory, port, request, then);
                }
              });
      client.setDaemon(true);
      client.start();
    }
  }

  /**
   * A real attacker does not run on the cluster's cores. At normal priority, hundreds of these
   * threads leave each node's event loop less than a sixth of a core. The JVM ignores thread
   * priorities on Linux.
   */
  private static void lowerPriority() {
    try {
      Path thread = Files.readSymbolicLink(Path.of("/proc/thread-self"));
      new ProcessBuilder("renice", "-n", "19", "-p", String.valueOf(thread.getFileName()))
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start()
          .onExit()
          .join();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void connect(String attack, SocketFactory factory, int port, byte[] request, Then then) {
    try (Socket socket = factory.createSocket("127.0.0.1", port, SOURCE, 0)) {
      socket.getOutputStream().write(request);
      BufferedReader in =
          new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
      while (then == Then.REPEAT && !isStopped) {
        outcomes.add(attack + " " + readResponse(in));
        socket.getOutputStream().write(request);
      }
      // Paced, because the clients share their cores with the cluster.
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(then == Then.STALL ? 10_000 : 300));
    } catch (IOException closed) {
      outcomes.add(attack + " closed");
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(300));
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

  @Override
  public void close() {
    isStopped = true;
  }
}
