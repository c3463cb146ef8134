// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.tls;

import com.google.common.hash.HashCode;
import io.pawl.domain.fault.Fault;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// Keeps the latest usable content of TLS files. While the files are unusable, for example halfway
/// through a renewal, the previous content stays in use. Thread-safe.
final class Reloader<T> {
  private static final System.Logger LOG = System.getLogger(Reloader.class.getName());
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final TlsFiles files;
  private final Function<Optional<T>, T> reader;
  private volatile T content;
  private long lastCheckNanos = System.nanoTime();

  /// The hash of the files from which `content` was read.
  private HashCode fingerprint;

  /// Why the latest check rejected the files, or an empty string if it did not.
  private String rejection = "";

  /// @param reader reads the files, given the content in use, which is empty at first. It throws a
  ///   [Fault] to reject them
  Reloader(TlsFiles files, Function<Optional<T>, T> reader) {
    this.files = files;
    this.reader = reader;
    this.fingerprint = PemFiles.fingerprint(files);
    this.content = reader.apply(Optional.empty());
  }

  /// Reloads the files if they have changed, checking at most once per second.
  synchronized T current() {
    if (System.nanoTime() - lastCheckNanos >= INTERVAL_NANOS) {
      reload();
      lastCheckNanos = System.nanoTime();
    }
    return content;
  }

  /// The content as of the latest check. It never blocks.
  T loaded() {
    return content;
  }

  /// Whether the latest check rejected the files.
  synchronized boolean hasRejectedFiles() {
    return !rejection.isEmpty();
  }

  /// Rejected files are read again at every check, because a certificate can become valid with
  /// time.
  private void reload() {
    try {
      HashCode latest = PemFiles.fingerprint(files);
      if (!latest.equals(fingerprint)) {
        content = reader.apply(Optional.of(content));
        fingerprint = latest;
        LOG.log(Level.INFO, "Reloaded the TLS files.");
      }
      rejection = "";
    } catch (Fault unusable) {
      if (!unusable.detail().equals(rejection)) {
        rejection = unusable.detail();
        LOG.log(Level.WARNING, "Rejected the new TLS files, and kept the old ones. " + rejection);
      }
    }
  }
}
