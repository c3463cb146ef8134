// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.tls;

import static io.pawl.domain.fault.RequestError.CERTIFICATE_UNUSABLE;

import io.pawl.domain.fault.Fault;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;

/// Checks that a node's private key file is not world-readable. Its group may read it, because that
/// is how Kubernetes and systemd pass a key to a service. A symbolic link is judged by its target.
///
/// A readable key prevents a start, but is only a warning on a running node. Rejecting a renewed
/// key would not make it secret again, and would let the certificate in use expire. Thread-safe.
final class KeyFilePermissions {
  private static final System.Logger LOG = System.getLogger(KeyFilePermissions.class.getName());
  private static final String WARNING =
      "Every user of this node's machine can read its TLS private key, so the node would refuse to"
          + " restart. Its log names the file.";

  private final Path key;
  private volatile Optional<String> problem = Optional.empty();

  /// @throws Fault `CERTIFICATE_UNUSABLE` if the key is world-readable
  KeyFilePermissions(Path key) {
    this.key = key;
    Fault.throwIfPresent(findProblem().map(it -> CERTIFICATE_UNUSABLE.fault("%s", it)));
  }

  /// Checks the file again, and logs a problem when it first appears.
  synchronized void refresh() {
    Optional<String> latest = findProblem();
    if (!latest.equals(problem)) {
      latest.ifPresent(it -> LOG.log(Level.WARNING, it));
      problem = latest;
    }
  }

  /// Returns a warning if the latest check found the key readable. Unlike the log, it names no
  /// file, so anyone may see it.
  Optional<String> warning() {
    return problem.map(_ -> WARNING);
  }

  private Optional<String> findProblem() {
    if (!isWorldReadable(key)) {
      return Optional.empty();
    }
    return Optional.of(
        key
            + " is a private key, but every user of this machine can read it. Change its"
            + " mode to 0600 or 0640, and replace the key if someone may have copied it.");
  }

  private static boolean isWorldReadable(Path file) {
    try {
      return Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ);
    } catch (IOException | UnsupportedOperationException _) {
      // Loading the key reports a missing file, and some file systems have no modes.
      return false;
    }
  }
}
