// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.disk;

import static java.util.Objects.requireNonNull;

import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.support.SectorReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/// The file in which Ratis keeps a copy of the log entry that lists the cluster's members, because
/// the entry itself may be purged.
public record ConfigurationFile(Path file) {
  /// Returns the entry, unless the file is missing or empty. Ratis leaves the file empty if the
  /// disk is full, and the entry is then still in the log.
  ///
  /// @throws InvalidProtocolBufferException if the file is malformed
  public Optional<StoredEntry> read() throws IOException {
    return Files.exists(file) && Files.size(file) > 0
        ? Optional.of(new StoredEntry(LogEntryProto.parseFrom(SectorReader.readAll(file))))
        : Optional.empty();
  }

  /// Durably replaces the entry.
  public void write(LogEntryProto entry) throws IOException {
    DurableFile.replace(file, Bytes.wrap(entry.toByteArray()));
  }

  /// Durably replaces the entry, unless the stored entry is at least as recent.
  public void advance(LogEntryProto entry) throws IOException {
    Optional<TermIndex> stored = read().map(it -> TermIndex.valueOf(it.proto()));
    if (stored.isEmpty() || stored.get().compareTo(TermIndex.valueOf(entry)) < 0) {
      write(entry);
    }
  }

  /// Makes the file durable after Ratis has written it. Ratis renames the file into place, but does
  /// not sync the directory.
  public void sync() throws IOException {
    DurableFile.sync(requireNonNull(file.getParent()));
  }
}
