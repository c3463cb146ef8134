// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports;

import io.pawl.domain.fault.Sentinel;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;

/** A port that names a transport, does I/O itself, and has an error that no client knows. */
public interface PortViolations {
  Socket connect();

  default boolean exists(Path file) {
    return Files.exists(file);
  }

  record Unlisted(String name, Sentinel.Definition definition) implements Sentinel {}
}
