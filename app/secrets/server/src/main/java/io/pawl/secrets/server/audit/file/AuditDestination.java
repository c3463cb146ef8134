// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.audit.file;

import static com.google.common.base.Preconditions.checkArgument;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The configuration of an audit log.
 *
 * @param path a file, or {@code -} for standard output
 * @param maxBytes the limit on the file and its rotated files together; empty if Pawl does not
 *     rotate it
 */
public record AuditDestination(Path path, Optional<Long> maxBytes) {
  private static final Path STANDARD_OUTPUT = Path.of("-");
  private static final long MIN_BYTES = 1 << 20;

  public AuditDestination {
    if (maxBytes.isPresent()) {
      checkArgument(
          !path.equals(STANDARD_OUTPUT),
          "Standard output cannot be rotated. Remove --audit-log-size.");
      checkArgument(maxBytes.get() >= MIN_BYTES, "--audit-log-size must be at least 1m.");
    }
  }

  public boolean isStandardOutput() {
    return path.equals(STANDARD_OUTPUT);
  }

  AuditSink open(Runnable onDeletion) throws IOException {
    if (isStandardOutput()) {
      // System.out would swallow errors.
      return new AuditStream(new FileOutputStream(FileDescriptor.out));
    }
    return maxBytes.isPresent()
        ? RotatingAuditFile.open(path, maxBytes.get(), onDeletion)
        : new AuditFile(path);
  }

  @Override
  public String toString() {
    return isStandardOutput() ? "standard output" : path.toString();
  }
}
