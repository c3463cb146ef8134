// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/// Edits the Raft state of a stopped member, as an attacker without the KEK can.
final class Forgeries {
  /// Outranks every term that a test's cluster reaches by itself.
  static final long FORGED_TERM = 1000;

  private Forgeries() {}

  /// Rewinds the first member to when it was the only one, in a term that outranks the others.
  static void rewindToBootstrap(TestNode first) throws IOException {
    List<LogEntryProto> upToBootstrap = LogFiles.read(first.data()).subList(0, 2);
    LogFiles.write(
        first.data(), upToBootstrap.stream().map(LogEntryProto::toByteArray).toList(), 0);
    TestDirectories.delete(StoreFiles.directoryOf(first));
    Files.delete(logOf(first).resolve("raft-meta.conf"));
    Files.delete(logOf(first).resolve("sync-mark"));
    setTerm(first, FORGED_TERM);
  }

  static LogEntryProto latestConfiguration(TestNode node) throws IOException {
    return LogFiles.read(node.data()).stream()
        .filter(LogEntryProto::hasConfigurationEntry)
        .reduce((earlier, later) -> later)
        .orElseThrow();
  }

  /// Appends an entry in a segment of its own, and advances the member's term to match.
  static void append(TestNode node, LogEntryProto.Builder entry) throws IOException {
    List<LogEntryProto> entries = new ArrayList<>(LogFiles.read(node.data()));
    int index = entries.size();
    entries.add(entry.setIndex(index).build());
    LogFiles.write(node.data(), entries.stream().map(LogEntryProto::toByteArray).toList(), index);
    setTerm(node, entry.getTerm());
  }

  static void setTerm(TestNode node, long term) throws IOException {
    Files.writeString(logOf(node).resolve("raft-meta"), "term=%s\nvotedFor=\n".formatted(term));
  }

  /// Edits the JSON in a data directory's manifest, and recomputes the checksum.
  static void editManifest(Path data, UnaryOperator<String> edit) throws IOException {
    Path manifest = data.resolve("pawl.internal/node");
    String json = edit.apply(Files.readAllLines(manifest).get(0));
    Files.writeString(manifest, "%s\n%08x\n".formatted(json, Bytes.utf8(json).crc32c()));
  }

  /// Returns the directory with the log's segments, the vote and the configuration.
  static Path logOf(TestNode node) throws IOException {
    try (Stream<Path> files = Files.walk(node.memberDirectory().resolve("log"), 2)) {
      return files.filter(file -> file.endsWith("current")).findAny().orElseThrow();
    }
  }
}
