// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.adapters.ratis.sealed.LogVisitor;
import io.pawl.adapters.ratis.sealed.StoredLog;
import io.pawl.app.replica.SnapshotFile;
import io.pawl.domain.OrderedBytes;
import io.pawl.domain.Proposal;
import io.pawl.domain.State;
import io.pawl.domain.StoredResult;
import io.pawl.domain.ValueTable;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import io.pawl.domain.writer.StoredRowCodec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/** Reads what nodes and other Ratis servers have stored, with the decoders of a node. */
final class StoredFile {
  /** Where a node keeps its identity, seen from a segment of its log. */
  private static final String NODE = "../../../../node";

  private StoredFile() {}

  /**
   * A part of a file. Its text has neither texts of values nor keys.
   *
   * @param content {@link Proposal}, {@link Envelope}, {@link ValueTable.StoredEnvelope}, or
   *     anything else
   */
  record Part(String place, Object content) {}

  /**
   * Passes the parts of a file on, one by one: the requests and envelopes in a segment of a log,
   * the rows of a snapshot, or one envelope. Other files have no parts.
   */
  static void read(Path file, Consumer<Part> parts) throws IOException {
    Bytes start;
    try (InputStream in = Files.newInputStream(file)) {
      start = Bytes.owning(in.readNBytes(Envelope.OVERHEAD));
    }
    if (start.startsWith(StoredLog.SEGMENT_HEADER)) {
      if (!StoredLog.readSegment(file, new Entries(file, parts))) {
        throw new Fault(
            Sentinel.FILE_UNREADABLE,
            "%s is a log segment that has been renamed. Restore its original file name."
                .formatted(file));
      }
    } else if (start.startsWith(SnapshotFile.MAGIC)) {
      // Check all of it first: a text with a damaged byte looks like another one.
      SnapshotFile.read(file, (key, row) -> {});
      SnapshotFile.read(file, (key, row) -> parts.accept(row(key, row)));
    } else if (isEnvelope(start)) {
      parts.accept(new Part("file", envelope(Bytes.owning(Files.readAllBytes(file)))));
    }
  }

  /**
   * Other files can begin like an envelope. They hardly ever have a number in the place of the
   * write count that a session could reach.
   */
  private static boolean isEnvelope(Bytes start) {
    return Envelope.decode(start) instanceof Decoded.Value<Envelope> header
        && header.value().nonce().writeCount() > 0
        && header.value().nonce().writeCount() < 1L << 48;
  }

  static Envelope envelope(Bytes bytes) {
    return Envelope.decode(bytes).orElseThrow();
  }

  private static String name(Bytes key) {
    return new String(key.toArray(), StandardCharsets.ISO_8859_1).replaceFirst("(?s)\\|.*", "");
  }

  /** Reads a row as a node does, in tables that have no other row. */
  static Part row(Bytes key, Bytes row) {
    State tables = new State(new OneRow(key, row));
    String name = name(key);
    Object content =
        switch (name) {
          case "!applied" -> tables.applied();
          case "!change" -> tables.changes().after(-1, 1);
          case "!count" -> tables.values().versionsByKey();
          case "!encryption" ->
              key.equals(KeyRingCodec.KEY)
                  ? tables.keys().ring().orElseThrow()
                  : StoredRowCodec.decode(key, row).orElseThrow();
          case "!forgotten" -> "last evicted result " + row.suffix("!result|".length()).toHex();
          case "!result" -> StoredResult.decode(row).orElseThrow().toResult();
          case "!rights" -> tables.access().grants();
          case "!token" -> tables.access().tokens();
          case "!revision" -> tables.revision();
          case "!text" -> ValueTable.decodeEnvelopeRow(key, row);
          case "!value" -> tables.values().list("", "", 1);
          default -> row;
        };
    return new Part(name, content);
  }

  static boolean isValue(Bytes key) {
    return name(key).equals("!value");
  }

  private record OneRow(Bytes key, Bytes row) implements OrderedBytes {
    @Override
    public Optional<Bytes> get(Bytes wanted) {
      return wanted.equals(key) ? Optional.of(row) : Optional.empty();
    }

    @Override
    public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
      if (from.compareTo(key) <= 0) {
        var unused = visitor.test(key, row);
      }
    }
  }

  private record Entries(Path file, Consumer<Part> parts) implements LogVisitor {
    @Override
    public void sealed(long index, DekId key, Bytes envelope) {
      add(index, envelope(envelope));
    }

    /** Only a node must have requests. Other applications have any data. */
    @Override
    public void plain(long index, Bytes data) {
      Decoded<List<Proposal>> entry = Proposal.decode(data);
      if (entry instanceof Decoded.Value || Files.exists(file.resolveSibling(NODE))) {
        entry.orElseThrow().forEach(request -> add(index, request));
      } else {
        add(index, data);
      }
    }

    private void add(long index, Object content) {
      parts.accept(new Part("entry " + index, content));
    }

    @Override
    public void damaged(long offset, String reason) {
      throw new Fault(Sentinel.LOG_DAMAGED, "%s, at offset %s: %s".formatted(file, offset, reason));
    }
  }
}
