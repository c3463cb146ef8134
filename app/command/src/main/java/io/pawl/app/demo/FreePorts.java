// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import io.pawl.ports.support.ResourceStack;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/// Asks the operating system for loopback ports that nothing listens on.
final class FreePorts {
  private FreePorts() {}

  /// Keeps every socket open until the end, so that the ports are distinct.
  static List<Integer> find(int count) throws IOException {
    List<Integer> ports = new ArrayList<>();
    try (ResourceStack sockets = new ResourceStack()) {
      while (ports.size() < count) {
        ports.add(
            sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress())).getLocalPort());
      }
    }
    return ports;
  }
}
