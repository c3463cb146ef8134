// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import com.google.common.base.Suppliers;
import io.pawl.adapters.ratis.disk.LogVisitor;
import io.pawl.adapters.ratis.disk.StoredEntry;
import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.core.internal.replica.snapshot.Backup;
import io.pawl.core.internal.replica.snapshot.SnapshotFile;
import io.pawl.domain.commit.SealedCommand;
import io.pawl.domain.dispatch.Commands;
import io.pawl.domain.dispatch.StateTable;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Decodes files written by Pawl nodes, using the node's own codecs.
final class StoredFile {
  private static final String SNAPSHOT_NAME = "snapshot\\.\\d+_\\d+";

  private StoredFile() {}

  /// One decoded item of a file. The string form of its content has neither plaintext nor key
  /// material.
  record Part(String location, Object content) {}

  /// Passes each item in a file to `parts`: those of a [log segment][#readSegment], or the rows of
  /// a snapshot or a backup.
  ///
  /// @return false if the file is of none of these types
  static boolean read(Path file, OfflineKeys keys, Consumer<Part> parts) throws IOException {
    if (readSegment(file, keys, parts)) {
      return true;
    }
    // Recognize files by name as well as content, so that a damaged first byte cannot hide one.
    if (!String.valueOf(file.getFileName()).matches(SNAPSHOT_NAME)
        && !startsWith(file, SnapshotFile.MAGIC)) {
      return false;
    }
    Backup.open(file, keys.kekFor(file))
        .forEachRow((key, row) -> {
          StateTable table = StateTable.of(key);
          parts.accept(new Part(table.label(), table.decode(key, row)));
        });
    return true;
  }

  /// Passes each proposal in a log segment to `parts`. A sealed one is preceded by its [Envelope].
  ///
  /// @return false if the file is not a log segment
  static boolean readSegment(Path file, OfflineKeys keys, Consumer<Part> parts) throws IOException {
    if (StoredLog.readSegment(
        file, new EntryDecoder(file, Suppliers.memoize(() -> keys.logOf(file)), parts))) {
      return true;
    }
    if (startsWith(file, StoredLog.SEGMENT_HEADER)) {
      throw RequestError.FILE_UNREADABLE.fault(
          "%s is a log segment that has been renamed. Restore its original file name.", file);
    }
    return false;
  }

  private static boolean startsWith(Path file, Bytes prefix) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return Bytes.wrap(in.readNBytes(prefix.length())).equals(prefix);
    }
  }

  /// The failure for a file that the user has named, but [#read] does not recognize.
  static Fault unrecognized(Path file) {
    return RequestError.FILE_UNREADABLE.fault(
        "%s is not a snapshot, a backup or a log segment.", file);
  }

  private static final class EntryDecoder implements LogVisitor {
    private final Path file;
    private final Supplier<OfflineKeys.Log> log;
    private final Consumer<Part> parts;

    EntryDecoder(Path file, Supplier<OfflineKeys.Log> log, Consumer<Part> parts) {
      this.file = file;
      this.log = log;
      this.parts = parts;
    }

    @Override
    public void entry(StoredEntry entry) {
      if (entry.configuration().isPresent()) {
        return;
      }
      String location = "entry " + entry.index();
      for (Proposal proposal : decode(entry)) {
        if (proposal.command() instanceof SealedCommand(Bytes envelope)) {
          parts.accept(new Part(location, Envelope.decode(envelope).orElseThrow()));
        }
        parts.accept(new Part(location, log.get().open(proposal)));
      }
    }

    private List<Proposal> decode(StoredEntry entry) {
      if (Commands.decodeEntry(verify(entry)) instanceof Decoded.Value(List<Proposal> proposals)) {
        return proposals;
      }
      throw CoreError.TABLE_UNKNOWN.fault(
          "Entry %s in %s is authentic, but this release cannot decode it.", entry.index(), file);
    }

    private Bytes verify(StoredEntry entry) {
      OfflineKeys.Log opened = log.get();
      try {
        return opened.verify(entry).orElseThrow();
      } catch (Fault fault) {
        throw new Fault(fault.sentinel(), "%s: %s".formatted(file, fault.detail()), fault);
      }
    }

    @Override
    public void damaged(long offset, String reason) {
      throw LogError.LOG_DAMAGED.fault("%s, at offset %s: %s", file, offset, reason);
    }
  }
}
