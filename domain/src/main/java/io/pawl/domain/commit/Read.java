// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.commit;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;
import java.util.SortedMap;

/// Something that a transaction has observed, and that must still be true when it commits.
///
/// A row's *version* is the revision that wrote it. Every commit has a revision of its own, so a
/// row gets a new version even if it is given the same value, or is removed and created again. Only
/// the [ApplicationRows] have versions, so a read cannot reach any other row.
///
/// ```
/// read          row 1     key_len u32 | key | exists u8 | [version u64]
///               range 2   from_len u32 | from | to_len u32 | to | size u32 | digest 32
/// digest        SHA-256 of the rows in order, each: key_len u32 | key | version u64
/// ```
public sealed interface Read {
  /// Whether repeating this read on `rows` would give the same result.
  boolean holdsIn(OrderedBytes rows);

  void writeTo(ByteWriter out);

  /// The lookup of one row.
  ///
  /// @param version empty if the row did not exist
  record Row(Bytes key, Optional<Long> version) implements Read {
    private static final int KIND = 1;

    public Row {
      checkArgument(ApplicationRows.includes(key), "Only an application's rows can be read.");
    }

    public static Row of(Bytes key, Optional<Bytes> row) {
      return new Row(key, row.map(ApplicationRows::revisionOf));
    }

    @Override
    public boolean holdsIn(OrderedBytes rows) {
      return equals(of(key, rows.get(key)));
    }

    @Override
    public void writeTo(ByteWriter out) {
      out.u8(KIND).blob(key).optional(version, out::u64);
    }
  }

  /// A scan of the keys from `from` up to, but excluding, `to`. Its digest changes if a row in that
  /// range is replaced, removed or added.
  ///
  /// @param size the total length of the keys and rows that the scan returned. The check stops as
  ///   soon as it has read more bytes than this, so its cost does not depend on how many rows have
  ///   been added since
  record Range(Bytes from, Bytes to, long size, Bytes digest) implements Read {
    private static final int KIND = 2;
    private static final int DIGEST_LENGTH = 32;

    public Range {
      checkArgument(
          ApplicationRows.includes(from) && to.compareTo(ApplicationRows.ALL.upperEndpoint()) <= 0,
          "Only an application's rows can be scanned.");
    }

    /// What the check of a range needs to know about one of its rows.
    public record Stamp(long version, int length) {
      public static Stamp of(Bytes row) {
        return new Stamp(ApplicationRows.revisionOf(row), row.length());
      }
    }

    /// Describes a range, given all of its rows.
    public static Range of(Bytes from, Bytes to, SortedMap<Bytes, Stamp> rows) {
      Summary summary = new Summary();
      rows.forEach(summary::add);
      return new Range(from, to, summary.size, summary.digest());
    }

    @Override
    public boolean holdsIn(OrderedBytes rows) {
      Summary current = new Summary();
      rows.scanRange(
          from,
          to,
          (key, row) -> {
            current.add(key, Stamp.of(row));
            return current.size <= size;
          });
      return current.digest().equals(digest);
    }

    @Override
    public void writeTo(ByteWriter out) {
      out.u8(KIND).blob(from).blob(to).u32(size).bytes(digest);
    }

    /// Accumulates the size and the digest of rows, which are added in key order.
    private static final class Summary {
      private final Hasher hasher = Hashing.sha256().newHasher();
      private long size;

      void add(Bytes key, Stamp row) {
        hasher.putBytes(new ByteWriter().blob(key).u64(row.version()).toBytes().toArray());
        size += key.length() + row.length();
      }

      Bytes digest() {
        return Bytes.wrap(hasher.hash().asBytes());
      }
    }
  }

  static Read read(ByteReader in) {
    int kind = in.u8("kind");
    return switch (kind) {
      case Row.KIND -> new Row(in.blob("key"), in.optional("exists", it -> it.u64("version")));
      case Range.KIND ->
          new Range(
              in.blob("from"),
              in.blob("to"),
              in.u32("size"),
              in.bytes(Range.DIGEST_LENGTH, "digest"));
      default -> throw CoreError.ENTRY_MALFORMED.fault("Unknown kind of read %s.", kind);
    };
  }
}
