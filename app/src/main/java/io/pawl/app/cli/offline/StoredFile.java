// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import com.google.common.base.Suppliers;
import io.pawl.adapters.ratis.stored.LogVisitor;
import io.pawl.adapters.ratis.stored.StoredEntry;
import io.pawl.adapters.ratis.stored.StoredLog;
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
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Decodes files written by Pawl nodes, using the node's own codecs. */
final class StoredFile {
  private static final String SNAPSHOT_NAME = "snapshot\\.\\d+_\\d+";

  private StoredFile() {}

  /**
   * One decoded item of a file. Its string form contains neither plaintext nor key material.
   *
   * @param content {@link Proposal}, {@link Envelope}, {@link ValueTable.StoredEnvelope}, or
   *     anything else
   */
  record Part(String location, Object content) {}

  /**
   * Passes each item in a file to {@code parts}: the proposals and envelopes of a log segment, or
   * the rows of a snapshot.
   *
   * @return false if the file is of none of these types
   */
  static boolean read(Path file, OfflineKeys keys, Consumer<Part> parts) throws IOException {
    // A file's name counts as well as its content, or a damaged first byte would hide all of it.
    if (StoredLog.readSegment(
        file, new EntryDecoder(file, Suppliers.memoize(() -> keys.openerFor(file)), parts))) {
      return true;
    }
    Bytes prefix;
    try (InputStream in = Files.newInputStream(file)) {
      prefix =
          Bytes.wrap(
              in.readNBytes(
                  Math.max(StoredLog.SEGMENT_HEADER.length(), SnapshotFile.MAGIC.length())));
    }
    if (prefix.startsWith(StoredLog.SEGMENT_HEADER)) {
      throw new Fault(
          Sentinel.FILE_UNREADABLE,
          "%s is a log segment that has been renamed. Restore its original file name."
              .formatted(file));
    } else if (prefix.startsWith(SnapshotFile.MAGIC)
        || String.valueOf(file.getFileName()).matches(SNAPSHOT_NAME)) {
      SnapshotFile.verify(file, keys.kekFor(file)::unwrap)
          .forEachRow((key, row) -> parts.accept(row(key, row)));
    } else {
      return false;
    }
    return true;
  }

  /** The failure for a file that the user has named, but {@link #read} does not recognize. */
  static Fault unrecognized(Path file) {
    return new Fault(
        Sentinel.FILE_UNREADABLE,
        "%s is not a snapshot, a backup or a log segment.".formatted(file));
  }

  static Envelope envelope(Bytes bytes) {
    return Envelope.decode(bytes).orElseThrow();
  }

  private static String tableName(Bytes key) {
    return new String(key.toArray(), StandardCharsets.ISO_8859_1).replaceFirst("(?s)\\|.*", "");
  }

  /** Decodes a row with the node's own code, by presenting it as a store with only that row. */
  static Part row(Bytes key, Bytes row) {
    State tables = new State(new SingleRowStore(key, row));
    String tableName = tableName(key);
    Object content =
        switch (tableName) {
          case "!applied" -> tables.applied();
          case "!change" -> tables.changes().after(-1).items();
          case "!count" -> tables.values().versionsByKey();
          case "!encryption" ->
              key.equals(KeyRingCodec.KEY)
                  ? tables.keys().ring().orElseThrow()
                  : StoredRowCodec.decode(key, row).orElseThrow();
          case "!forgotten" -> "last evicted result " + row.suffix("!result|".length()).toHex();
          case "!result" -> StoredResult.decode(row).orElseThrow().toResult();
          case "!policy" -> tables.policies().list("", "").items();
          case "!token" -> tables.tokens().list(Bytes.EMPTY, 1).items();
          case "!transit-key" -> tables.transit().allKeys(Optional.empty()).items();
          case "!transit-version" -> tables.transit().allVersions(Optional.empty()).items().get(0);
          case "!cluster-version" -> tables.clusterVersion();
          case "!revision" -> tables.revision();
          case "!envelope" -> ValueTable.decodeEnvelopeRow(key, row);
          case "!value" -> tables.values().listAll(Optional.empty(), 1).items();
          case "!writers" -> tables.writers().summary(dekId(key.suffix("!writers|".length())));
          default -> row;
        };
    return new Part(tableName, content);
  }

  private static DekId dekId(Bytes encoded) {
    return Decoded.parse(
            encoded, Sentinel.STORED_VALUE_MALFORMED, in -> new DekId(in.u32("dek_id")))
        .orElseThrow();
  }

  static boolean isValue(Bytes key) {
    return tableName(key).equals("!value");
  }

  private record SingleRowStore(Bytes key, Bytes row) implements OrderedBytes {
    @Override
    public Optional<Bytes> get(Bytes requestedKey) {
      return requestedKey.equals(key) ? Optional.of(row) : Optional.empty();
    }

    @Override
    public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
      if (from.compareTo(key) <= 0) {
        var unused = visitor.test(key, row);
      }
    }
  }

  private record EntryDecoder(
      Path file, Supplier<Function<StoredEntry, Bytes>> opener, Consumer<Part> parts)
      implements LogVisitor {
    @Override
    public void entry(StoredEntry entry) {
      if (entry.key().isPresent()) {
        add(entry.index(), envelope(entry.data()));
      }
      if (entry.configuration().isEmpty()) {
        Proposal.decode(opener.get().apply(entry))
            .orElseThrow()
            .forEach(proposal -> add(entry.index(), proposal));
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
