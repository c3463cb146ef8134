// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports;

import io.pawl.adapters.ratis.OfflineLog;
import io.pawl.domain.fault.Sentinel;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;

/// A port that names an adapter and a transport, does I/O, and has an error that no client knows.
public interface PortViolations {
  OfflineLog adapter();

  Socket connect();

  default boolean exists(Path file) {
    return Files.exists(file);
  }

  record Unlisted(String name, Sentinel.Definition definition) implements Sentinel {}
}
