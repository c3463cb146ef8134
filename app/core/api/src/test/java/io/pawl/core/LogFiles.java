// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.pawl.core.internal.replica.RawLedger;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.commit.SealedCommand;
import io.pawl.domain.commit.Write;
import io.pawl.domain.dispatch.Commands;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.seal.MacEnvelope;
import io.pawl.domain.wire.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;

/// Rewrites a stopped member's log, with valid checksums, as an attacker without the KEK can.
final class LogFiles {
  private static final byte[] HEADER = "RaftLog1".getBytes(US_ASCII);

  private LogFiles() {}

  /// Reads the entries of the only log below a directory.
  static List<LogEntryProto> read(Path directory) throws IOException {
    List<LogEntryProto> entries = new ArrayList<>();
    for (Path segment : segments(directory)) {
      try (InputStream in = Files.newInputStream(segment)) {
        in.skipNBytes(HEADER.length);
        for (int first = in.read(); first > 0; first = in.read()) {
          int length = CodedInputStream.readRawVarint32(first, in);
          entries.add(LogEntryProto.parseFrom(in.readNBytes(length)));
          in.skipNBytes(Integer.BYTES);
        }
      }
    }
    entries.sort(Comparator.comparingLong(LogEntryProto::getIndex));
    return entries;
  }

  /// Replaces the only log below a directory with one that starts at index 0.
  ///
  /// @param closed how many entries go into a closed segment. The rest go into the open one
  static void write(Path directory, List<byte[]> entries, int closed) throws IOException {
    List<Path> old = segments(directory);
    for (Path segment : old) {
      Files.delete(segment);
    }
    if (closed > 0) {
      writeSegment(old.get(0).resolveSibling("log_0-" + (closed - 1)), entries.subList(0, closed));
    }
    writeSegment(
        old.get(0).resolveSibling("log_inprogress_" + closed),
        entries.subList(closed, entries.size()));
  }

  /// Replaces the only log below a directory with one segment, which may start at any index.
  static void write(Path directory, List<LogEntryProto> entries) throws IOException {
    List<Path> old = segments(directory);
    for (Path segment : old) {
      Files.delete(segment);
    }
    writeSegment(
        old.get(0).resolveSibling("log_inprogress_" + entries.get(0).getIndex()),
        entries.stream().map(LogEntryProto::toByteArray).toList());
  }

  private static void writeSegment(Path file, List<byte[]> entries) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(HEADER);
    for (byte[] entry : entries) {
      byte[] framed = new byte[CodedOutputStream.computeByteArraySizeNoTag(entry)];
      CodedOutputStream.newInstance(framed).writeByteArrayNoTag(entry);
      CRC32C checksum = new CRC32C();
      checksum.update(framed);
      out.write(framed);
      out.write(ByteBuffer.allocate(Integer.BYTES).putInt((int) checksum.getValue()).array());
    }
    Files.write(file, out.toByteArray());
  }

  static List<Path> segments(Path directory) throws IOException {
    return TestDirectories.listRecursively(directory).stream()
        .filter(file -> file.getFileName().toString().startsWith("log_"))
        .sorted()
        .toList();
  }

  /// Returns the sealed commits and claims in the only log below a directory, in order.
  static List<Proposal> sealedProposals(Path directory) throws IOException {
    return read(directory).stream()
        .filter(LogEntryProto::hasStateMachineLogEntry)
        .map(entry -> Bytes.wrap(entry.getStateMachineLogEntry().getLogData().toByteArray()))
        .map(data -> MacEnvelope.decode(data).orElseThrow().content())
        .flatMap(content -> Commands.decodeEntry(content).orElseThrow().stream())
        .filter(proposal -> proposal.command() instanceof SealedCommand)
        .toList();
  }

  /// Returns an entry without a MAC, whose unsealed commit removes a row of the [Ledger].
  static LogEntryProto plantedRemoval(String key, long term, long index) {
    Commit removal = new Commit(List.of(), List.of(Write.remove(RawLedger.storedKey(key))), 0);
    Proposal proposal = new Proposal(new RequestId(0, 1, 2), removal);
    return LogEntryProto.newBuilder()
        .setTerm(term)
        .setIndex(index)
        .setStateMachineLogEntry(
            StateMachineLogEntryProto.newBuilder()
                .setClientId(ClientId.randomId().toByteString())
                .setLogData(ByteString.copyFrom(Proposal.encode(List.of(proposal)).toArray())))
        .build();
  }
}
