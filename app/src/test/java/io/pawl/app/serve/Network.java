// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.serve;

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
import java.util.List;
import java.util.function.Predicate;

/**
 * TCP proxies between the members. A test can partition the members, in one direction or both, and
 * still reach each of them directly.
 *
 * <p>All members use the same host names, but each process has its own hosts file that maps every
 * peer to a dedicated proxy. The proxies listen on loopback addresses such as 127.0.1.2, which need
 * no setup on Linux.
 */
final class Network implements AutoCloseable {

  private final List<Socket> sockets = new ArrayList<>();
  private final List<ServerSocket> proxies = new ArrayList<>();
  private Predicate<Flow> isStalled = flow -> false;

  /**
   * One direction of a connection between two members.
   *
   * @param initiator the member that opened the connection
   */
  record Flow(int initiator, int sender, int receiver) {}

  /** Starts the proxies, and gives each node its hosts file. */
  Network(Path directory, List<TestNode> nodes) throws IOException {
    for (TestNode node : nodes) {
      node.setHost(node.name);
      node.bindHost = "127.0.0.1";
    }
    nodes.forEach(
        node ->
            node.join =
                nodes.subList(0, nodes.indexOf(node)).stream().map(TestNode::httpAddress).toList());
    for (int from = 0; from < nodes.size(); from++) {
      StringBuilder hosts = new StringBuilder();
      for (int to = 0; to < nodes.size(); to++) {
        String host = from == to ? "127.0.0.1" : "127.0.%s.%s".formatted(from + 1, to + 1);
        hosts.append(host).append(' ').append(nodes.get(to).name).append('\n');
        if (from != to) {
          listen(host, nodes.get(to).listen.getPort(), from, to);
          listen(host, nodes.get(to).port(), from, to);
        }
      }
      Path file = Files.writeString(directory.resolve("hosts" + from), hosts);
      nodes.get(from).jvmOptions =
          List.of("-Djava.io.tmpdir=" + directory, "-Djdk.net.hosts.file=" + file);
    }
  }

  private void listen(String host, int port, int from, int to) throws IOException {
    ServerSocket proxy = new ServerSocket(port, 50, InetAddress.getByName(host));
    proxies.add(proxy);
    start(() -> accept(proxy, from, to));
  }

  /** Stalls the matching flows until {@link #release}. No bytes are dropped. */
  synchronized void stall(Predicate<Flow> flows) {
    isStalled = flows;
  }

  synchronized void release() {
    isStalled = flow -> false;
    notifyAll();
  }

  private synchronized void awaitReleased(Flow flow) throws IOException {
    try {
      while (isStalled.test(flow)) {
        wait();
      }
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }

  private void accept(ServerSocket proxy, int from, int to) throws IOException {
    while (true) {
      Socket inbound = proxy.accept();
      Socket outbound = new Socket();
      synchronized (this) {
        sockets.addAll(List.of(inbound, outbound));
      }
      start(
          () -> {
            try (inbound) {
              awaitReleased(new Flow(from, from, to));
              outbound.connect(
                  new InetSocketAddress(InetAddress.getLoopbackAddress(), proxy.getLocalPort()));
              start(() -> forward(outbound, inbound, new Flow(from, to, from)));
              forward(inbound, outbound, new Flow(from, from, to));
            }
          });
    }
  }

  private void forward(Socket source, Socket target, Flow flow) throws IOException {
    byte[] buffer = new byte[1 << 16];
    try (source;
        target) {
      InputStream in = source.getInputStream();
      OutputStream out = target.getOutputStream();
      for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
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
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
