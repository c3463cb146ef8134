// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/// Ports that no other test JVM uses. They are below the ephemeral range, where a port could be
/// taken while its node is stopped.
public final class PortRange {
  private static final int MIN_PORT = 10_000;
  private static final int MAX_PORT = 32_000;
  private static final int SIZE = 2_000;

  public static final PortRange OF_THIS_JVM = claim();

  /// Listens on the first port until this JVM exits, which marks the range as taken.
  private final ServerSocket marker;

  private int offset;

  private PortRange(ServerSocket marker) {
    this.marker = marker;
  }

  private static PortRange claim() {
    for (int first = MIN_PORT; first < MAX_PORT; first += SIZE) {
      try {
        return new PortRange(new ServerSocket(first, 1, InetAddress.getLoopbackAddress()));
      } catch (IOException taken) {
        // Try the next range.
      }
    }
    throw new IllegalStateException("All port ranges are taken. Run fewer test JVMs at once.");
  }

  /// Returns the next port that nothing listens on.
  public synchronized int next() {
    while (true) {
      offset = offset % (SIZE - 1) + 1;
      try (ServerSocket free = new ServerSocket(marker.getLocalPort() + offset)) {
        return free.getLocalPort();
      } catch (IOException taken) {
        // Try the next port.
      }
    }
  }
}
