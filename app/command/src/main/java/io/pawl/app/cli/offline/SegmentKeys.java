// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.adapters.ratis.disk.LogReader;
import io.pawl.adapters.ratis.disk.LogVisitor;
import io.pawl.adapters.ratis.disk.StoredEntry;
import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.adapters.ratis.snapshot.StoredSnapshot;
import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.replica.snapshot.SnapshotFile;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.KeyRing;
import io.pawl.ports.kek.Kek;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/// Finds the keys for a log segment, given only its path. They are in the log that the segment
/// belongs to: in the key ring of its latest snapshot, and in the entries that add keys.
///
/// What cannot be read is skipped. If it held a key, the entries under that key fail later, when
/// they are decrypted.
final class SegmentKeys {
  /// A segment is at `DATA/MEMBER/log/GROUP/current/SEGMENT`. `GROUP` is the log's directory, and
  /// its name is the cluster's ID as a UUID.
  private static final String SEGMENT_PATH =
      ".*/\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}/current/[^/]+";

  private final OfflineKeys offlineKeys;
  private final Map<Path, LogKeys> bySegment = new HashMap<>();
  private final Map<Path, LogKeys> byLogDirectory = new HashMap<>();

  SegmentKeys(OfflineKeys offlineKeys) {
    this.offlineKeys = offlineKeys;
  }

  /// Reads the segment's whole log, unless an earlier call has.
  LogKeys of(Path segment) {
    return bySegment.computeIfAbsent(segment, this::find);
  }

  private LogKeys find(Path segment) {
    try {
      Path directory = logDirectoryOf(segment);
      LogKeys keys = byLogDirectory.get(directory);
      if (keys == null) {
        // The log of another release would seem to be forged.
        Path dataDirectory = directory.resolve("../../..").normalize();
        DataDirectory.requireOpenableVersion(dataDirectory);
        keys = collect(directory, kekFor(segment));
        byLogDirectory.put(directory, keys);
      }
      return keys;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path logDirectoryOf(Path segment) throws IOException {
    Path file = segment.toRealPath();
    if (!file.toString().matches(SEGMENT_PATH)) {
      throw RequestError.FILE_UNREADABLE.fault(
          "%s is a segment of Pawl's log, and can be decrypted only in the directory of that log.",
          segment);
    }
    return file.resolve("../..").normalize();
  }

  private Kek kekFor(Path segment) {
    return offlineKeys
        .configuredKek()
        .orElseThrow(() -> KekError.KEK_REQUIRED.fault("%s is encrypted.", segment));
  }

  private LogKeys collect(Path directory, Kek kek) throws IOException {
    UUID group = UUID.fromString(String.valueOf(directory.getFileName()));
    ClusterId cluster =
        new ClusterId(group.getMostSignificantBits(), group.getLeastSignificantBits());
    Optional<KeyRing> ring =
        StoredSnapshot.allIn(directory).stream()
            .findFirst()
            .flatMap(latest -> ringIn(latest.file(), kek));
    LogKeys keys = offlineKeys.forLog(cluster, ring, kek);
    LogReader.read(new StoredLog(directory), new KeyLearner(keys));
    return keys;
  }

  private static Optional<KeyRing> ringIn(Path snapshot, Kek kek) {
    try {
      return Optional.of(SnapshotFile.verify(snapshot, kek::unwrap).requireSupported().ring());
    } catch (Fault unreadable) {
      rethrowIfOutage(unreadable);
      return Optional.empty();
    }
  }

  /// Rethrows a KEK outage, because skipping a key would make the entries under it look forged.
  private static void rethrowIfOutage(Fault fault) {
    if (fault.sentinel() == KekError.KEK_UNAVAILABLE) {
      throw fault;
    }
  }

  /// Verifies each entry, only so that the [LogKeys] learn the keys that it adds.
  private record KeyLearner(LogKeys keys) implements LogVisitor {
    @Override
    public void entry(StoredEntry entry) {
      try {
        keys.verify(entry);
      } catch (Fault unreadable) {
        rethrowIfOutage(unreadable);
      }
    }

    @Override
    public void damaged(long offset, String reason) {}
  }
}
