// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.harness;

import com.google.common.util.concurrent.RateLimiter;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;

/// TCP proxies between the members. A test can partition the members, in one direction or both, and
/// still reach each of them directly.
///
/// All members use the same host names, but each process has its own hosts file that maps every
/// peer to a dedicated proxy. The proxies listen on loopback addresses such as 127.0.1.2, which
/// need no setup on Linux.
public final class Network implements AutoCloseable {

  private final Path directory;
  private final List<ServerSocket> proxies = new ArrayList<>();
  private final Set<Connection> connections = new HashSet<>();
  private final List<Predicate<Flow>> stalls = new ArrayList<>();
  private final List<Predicate<Flow>> resets = new ArrayList<>();
  private final List<ObjIntConsumer<Flow>> observers = new CopyOnWriteArrayList<>();

  /// One direction of a connection between two members.
  ///
  /// @param initiator the member that opened the connection
  public record Flow(int initiator, int sender, int receiver) {
    public boolean involves(int member) {
      return sender == member || receiver == member;
    }
  }

  /// Something that applies to the traffic until it is removed.
  public interface Rule {
    void remove();
  }

  /// A member's host name, and the ports on which it listens for its peers.
  public record Host(String name, List<Integer> ports) {}

  private record Connection(Flow request, Socket inbound, Socket outbound) {
    Flow response() {
      return new Flow(
          request.initiator(), /* sender= */ request.receiver(), /* receiver= */ request.sender());
    }

    void reset() {
      for (Socket socket : List.of(inbound, outbound)) {
        try (socket) {
          socket.setSoLinger(true, 0);
        } catch (IOException closed) {
          // The connection has ended already.
        }
      }
    }
  }

  /// Puts proxies between child processes that have not started yet. Flows use the list's indexes.
  /// Each member must bind its ports on 127.0.0.1, advertise its name, and run with its
  /// [#jvmOption].
  public Network(Path directory, List<Host> members) throws IOException {
    this.directory = directory;
    for (int from = 0; from < members.size(); from++) {
      StringBuilder hosts = new StringBuilder();
      for (int to = 0; to < members.size(); to++) {
        Host peer = members.get(to);
        String address = from == to ? "127.0.0.1" : "127.0.%s.%s".formatted(from + 1, to + 1);
        hosts.append(address).append(' ').append(peer.name()).append('\n');
        if (from != to) {
          for (int port : peer.ports()) {
            listen(address, port, new Flow(from, from, to));
          }
        }
      }
      Files.writeString(hostsFile(from), hosts);
    }
  }

  /// Returns the option that makes a member's JVM reach its peers through the proxies.
  public String jvmOption(int member) {
    return "-Djdk.net.hosts.file=" + hostsFile(member);
  }

  private Path hostsFile(int member) {
    return directory.resolve("hosts" + member);
  }

  /// Stalls the matching flows. No bytes are dropped, so they arrive late.
  @CanIgnoreReturnValue
  public synchronized Rule stall(Predicate<Flow> flows) {
    return add(stalls, flows);
  }

  /// Resets open and new connections whose initiator's flow matches. Bytes in transit are lost.
  @CanIgnoreReturnValue
  public synchronized Rule reset(Predicate<Flow> flows) {
    connections.stream().filter(it -> flows.test(it.request())).forEach(Connection::reset);
    return add(resets, flows);
  }

  /// Reports the length of each chunk before it is delivered. An observer can block to delay it.
  public Rule observe(ObjIntConsumer<Flow> observer) {
    return add(observers, observer);
  }

  /// Limits the bandwidth of the matching flows. Those from one member to another share it.
  public Rule throttle(Predicate<Flow> flows, double bytesPerSecond) {
    Map<List<Integer>, RateLimiter> links = new ConcurrentHashMap<>();
    return observe((flow, length) -> {
      if (flows.test(flow)) {
        links
            .computeIfAbsent(
                List.of(flow.sender(), flow.receiver()), link -> RateLimiter.create(bytesPerSecond))
            .acquire(length);
      }
    });
  }

  private <T> Rule add(List<T> rules, T rule) {
    rules.add(rule);
    return () -> {
      synchronized (this) {
        rules.remove(rule);
        notifyAll();
      }
    };
  }

  /// Removes all rules.
  public synchronized void release() {
    stalls.clear();
    resets.clear();
    observers.clear();
    notifyAll();
  }

  private synchronized void awaitReleased(Flow flow) throws IOException {
    try {
      while (stalls.stream().anyMatch(stall -> stall.test(flow))) {
        wait();
      }
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }

  private void listen(String address, int port, Flow request) throws IOException {
    ServerSocket proxy = new ServerSocket(port, 50, InetAddress.getByName(address));
    proxies.add(proxy);
    start(() -> {
      while (true) {
        Connection connection = new Connection(request, proxy.accept(), new Socket());
        start(() -> serve(connection, port));
      }
    });
  }

  private void serve(Connection connection, int port) throws IOException {
    try (Socket inbound = connection.inbound();
        Socket outbound = connection.outbound()) {
      register(connection);
      awaitReleased(connection.request());
      outbound.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      start(() -> forward(outbound, inbound, connection.response()));
      forward(inbound, outbound, connection.request());
    } finally {
      unregister(connection);
    }
  }

  private synchronized void register(Connection connection) {
    connections.add(connection);
    if (resets.stream().anyMatch(reset -> reset.test(connection.request()))) {
      connection.reset();
    }
  }

  private synchronized void unregister(Connection connection) {
    connections.remove(connection);
  }

  private void forward(Socket source, Socket target, Flow flow) throws IOException {
    byte[] buffer = new byte[1 << 16];
    try (source;
        target) {
      target.setTcpNoDelay(true);
      InputStream in = source.getInputStream();
      OutputStream out = target.getOutputStream();
      for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
        for (ObjIntConsumer<Flow> observer : observers) {
          observer.accept(flow, length);
        }
        awaitReleased(flow);
        out.write(buffer, 0, length);
      }
    }
  }

  private interface IoTask {
    void run() throws IOException;
  }

  private static void start(IoTask task) {
    Thread thread =
        new Thread(
            () -> {
              try {
                task.run();
              } catch (IOException closed) {
                // One side closed its socket, which also closes the other side.
              }
            },
            "network");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public synchronized void close() throws IOException {
    release();
    for (ServerSocket proxy : proxies) {
      proxy.close();
    }
    connections.forEach(Connection::reset);
  }
}
