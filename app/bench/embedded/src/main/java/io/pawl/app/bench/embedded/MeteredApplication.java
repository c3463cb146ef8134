// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/// Runs the [Application], and tells the script how many bytes this JVM has allocated on its heap.
/// Each connection to the socket `PID.meter`, in the working directory, receives that number.
///
/// This is no command of the application, because a baseline runs that of its own checkout.
public final class MeteredApplication {
  private MeteredApplication() {}

  public static void main(String[] args) throws IOException {
    Path path = Path.of(ProcessHandle.current().pid() + ".meter");
    ServerSocketChannel socket =
        ServerSocketChannel.open(StandardProtocolFamily.UNIX)
            .bind(UnixDomainSocketAddress.of(path));
    Thread.ofPlatform().name("meter").daemon().start(() -> serve(socket));
    Application.main(args);
  }

  private static void serve(ServerSocketChannel socket) {
    while (socket.isOpen()) {
      try (SocketChannel script = socket.accept()) {
        // Only now are the management classes loaded, so they do not slow down a measured start.
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        script.write(US_ASCII.encode(Long.toString(threads.getTotalThreadAllocatedBytes())));
      } catch (IOException e) {
        Application.exit(e);
      }
    }
  }
}
