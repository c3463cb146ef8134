// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A write buffer over the committed rows, shared by the tables of one {@link State}. Point reads
 * see the buffered writes. Scans do not, so a rule must not depend on a scan: its result would
 * differ with the way that proposals are batched into entries.
 */
final class Rows implements OrderedBytes {
  private final OrderedBytes committed;
  private final Map<Bytes, Optional<Bytes>> pending = new HashMap<>();

  Rows(OrderedBytes committed) {
    this.committed = committed;
  }

  OrderedBytes committed() {
    return committed;
  }

  Map<Bytes, Optional<Bytes>> pending() {
    return pending;
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    Optional<Bytes> written = pending.get(key);
    return written == null ? committed.get(key) : written;
  }

  /** Reads and decodes a row. */
  <T> Optional<T> get(Bytes key, Function<ByteReader, T> parser) {
    return get(key).map(row -> parse(row, parser));
  }

  /** Reads a row that holds one number. A missing row counts as 0. */
  long counter(Bytes key) {
    return get(key).map(Rows::number).orElse(0L);
  }

  void put(Bytes key, Bytes row) {
    pending.put(key, Optional.of(row));
  }

  void remove(Bytes key) {
    pending.put(key, Optional.empty());
  }

  /** Adds to a {@linkplain #counter counter}. */
  void add(Bytes counter, long delta) {
    if (delta == 0) {
      return;
    }
    long sum = counter(counter) + delta;
    if (sum == 0) {
      remove(counter);
    } else {
      put(counter, u64(sum));
    }
  }

  /** Writes a row whose size, with that of its key, is part of a counter. */
  void putCounted(Bytes key, Bytes row, Bytes counter) {
    add(counter, key.length() + row.length() - sizeOf(key));
    put(key, row);
  }

  void removeCounted(Bytes key, Bytes counter) {
    add(counter, -sizeOf(key));
    remove(key);
  }

  private int sizeOf(Bytes key) {
    return get(key).map(row -> key.length() + row.length()).orElse(0);
  }

  /** Removes every committed row with a key prefix. This scans, so no rule may use it. */
  void removeCommitted(Bytes prefix) {
    scan(
        prefix,
        (key, row) -> {
          boolean matches = key.startsWith(prefix);
          if (matches) {
            remove(key);
          }
          return matches;
        });
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    committed.scan(from, visitor);
  }

  /**
   * Decodes a page of the rows with a key prefix, from a key onward.
   *
   * @param limit the maximum number of rows, at least 1
   * @param decoder receives the key without the prefix, and the row
   */
  <T> Page<T> page(Bytes prefix, Bytes from, int limit, BiFunction<Bytes, Bytes, T> decoder) {
    return page(prefix, from, limit, key -> true, decoder);
  }

  /** Decodes a page as if only the rows whose keys pass a filter existed. */
  <T> Page<T> page(
      Bytes prefix,
      Bytes from,
      int limit,
      Predicate<Bytes> filter,
      BiFunction<Bytes, Bytes, T> decoder) {
    var visitor =
        new BiPredicate<Bytes, Bytes>() {
          final List<T> items = new ArrayList<>();
          int bytes;
          boolean hasMore;

          @Override
          public boolean test(Bytes key, Bytes row) {
            if (!key.startsWith(prefix)) {
              return false;
            }
            if (!filter.test(key)) {
              return true;
            }
            if (items.size() == limit || bytes >= Page.MAX_BYTES) {
              hasMore = true;
              return false;
            }
            items.add(decoder.apply(key.suffix(prefix.length()), row));
            bytes += key.length() + row.length();
            return true;
          }
        };
    scan(from, visitor);
    return new Page<>(visitor.items, visitor.hasMore);
  }

  /** The smallest key that is greater than this one. */
  static Bytes successor(Bytes key) {
    return key.concat(Bytes.ofHex("00"));
  }

  /** A malformed row means that the store is corrupt. It is never treated as a missing row. */
  static <T> T parse(Bytes row, Function<ByteReader, T> parser) {
    return Decoded.parse(row, Sentinel.STORED_VALUE_MALFORMED, parser).orElseThrow();
  }

  static String string(Bytes utf8) {
    return parse(utf8, in -> in.remainingString("name"));
  }

  static long number(Bytes row) {
    return parse(row, in -> in.u64("number"));
  }

  static Bytes u64(long number) {
    return new ByteWriter().u64(number).toBytes();
  }
}
