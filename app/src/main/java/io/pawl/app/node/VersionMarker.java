// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pawl.app.infra.DiskFaults;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file with the highest cluster version that a data directory may contain, in decimal. It is
 * written before any data of that version, and read before any other file, so that an older release
 * stops before it can mistake a newer format for damage and repair it. There is no file for version
 * 1.
 */
final class VersionMarker {
  private static final int MAX_BYTES = 16;

  private final Path file;
  private volatile ClusterVersion version;

  private VersionMarker(Path file, ClusterVersion version) {
    this.file = file;
    this.version = version;
  }

  /**
   * Reads the file, which need not exist.
   *
   * @throws Fault {@code RELEASE_TOO_OLD}, {@code FILE_UNREADABLE} or {@code STORE_UNAVAILABLE}
   */
  static VersionMarker open(Path file) {
    ClusterVersion version = Files.exists(file) ? read(file) : ClusterVersion.INITIAL;
    version.requireSupported("The data directory");
    return new VersionMarker(file, version);
  }

  private static ClusterVersion read(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      String text = new String(in.readNBytes(MAX_BYTES), UTF_8);
      return new ClusterVersion(Integer.parseInt(text.strip()));
    } catch (IOException e) {
      throw DiskFaults.unavailable(file, e);
    } catch (IllegalArgumentException e) {
      throw new Fault(
          Sentinel.FILE_UNREADABLE,
          "%s must contain the cluster version, which `pawl members` shows.".formatted(file),
          e);
    }
  }

  ClusterVersion get() {
    return version;
  }

  synchronized void raiseTo(ClusterVersion target) {
    if (target.isAfter(version)) {
      try {
        DurableFile.replace(file, Bytes.utf8(target + "\n"));
      } catch (IOException e) {
        throw DiskFaults.unavailable(file, e);
      }
      version = target;
    }
  }
}
