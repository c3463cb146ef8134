// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import com.google.common.collect.Comparators;
import io.pawl.core.internal.replica.store.Direction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.wire.Bytes;
import java.util.function.BiFunction;

/**
 * The consecutive keys that a scan covers, in the order of their table's {@link Codec}. Immutable.
 * A range copies keys that are arrays, or pairs of arrays. Do not change a key of another mutable
 * type while a range that was made from it is in use.
 *
 * <pre>{@code
 * KeyRange.prefix("2026-")                   // strings that start with "2026-"
 * KeyRange.between(10L, 20L)                 // from 10 to 19
 * KeyRange.withFirst(merchant)               // pairs whose first part is this merchant
 * KeyRange.<String>all().after(lastTitle)    // resumes a listing
 * KeyRange.<Long>all().through(id).descending() // from this id down
 * }</pre>
 */
public final class KeyRange<K> {
  private final Resolver<K> resolver;
  private final Direction direction;

  /**
   * A range of stored keys. It is empty unless {@code from} precedes {@code to}, which is
   * exclusive.
   */
  record Bounds(Bytes from, Bytes to) {
    /**
     * Returns the range of keys with a prefix. The upper bound always exists: the prefix starts
     * with a table's name, so it has a byte below 0xff that can be incremented.
     */
    static Bounds startingWith(Bytes prefix) {
      byte[] end = prefix.toArray();
      int last = end.length - 1;
      while (end[last] == (byte) 0xff) {
        last--;
      }
      end[last]++;
      return new Bounds(prefix, Bytes.wrap(end).prefix(last + 1));
    }

    Bounds notBefore(Bytes key) {
      return new Bounds(Comparators.max(from, key), to);
    }

    Bounds before(Bytes key) {
      return new Bounds(from, Comparators.min(to, key));
    }
  }

  /** A mistake in the choice of a range, which must not be reported as a failure of the codec. */
  static final class PairCodecRequiredException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private PairCodecRequiredException() {
      super(
          "KeyRange.withFirst needs a codec that comes directly from Codec.pair, not from Codec.of"
              + " or map. Scan this table with KeyRange.between or KeyRange.prefix instead.");
    }
  }

  private interface Resolver<K> {
    Bounds resolve(Bytes base, Codec<K> keys) throws Exception;
  }

  private KeyRange(Direction direction, Resolver<K> resolver) {
    this.direction = direction;
    this.resolver = resolver;
  }

  /** Every key of the table. */
  public static <K> KeyRange<K> all() {
    return new KeyRange<>(Direction.ASCENDING, (base, keys) -> Bounds.startingWith(base));
  }

  /** The keys whose bytes start with those of this one, which suits strings and arrays. */
  public static <K> KeyRange<K> prefix(K prefix) {
    K copy = copyOf(prefix);
    return new KeyRange<>(
        Direction.ASCENDING, (base, keys) -> Bounds.startingWith(stored(base, keys, copy)));
  }

  /** The keys from the first up to, but excluding, the second. */
  public static <K> KeyRange<K> between(K inclusive, K exclusive) {
    return KeyRange.<K>all().from(inclusive).before(exclusive);
  }

  /**
   * The pairs with this first part. Their codec must come directly from {@link Codec#pair}, or the
   * scan throws {@link IllegalArgumentException}.
   */
  public static <A, B> KeyRange<Pair<A, B>> withFirst(A first) {
    return withFirst(first, all());
  }

  /** The pairs with this first part, and a second part in a range, in that range's order. */
  public static <A, B> KeyRange<Pair<A, B>> withFirst(A first, KeyRange<B> second) {
    A copy = copyOf(first);
    return new KeyRange<>(
        second.direction,
        (base, keys) -> {
          if (!(keys instanceof PairCodec<A, B> pairs)) {
            throw new PairCodecRequiredException();
          }
          return second.resolve(base.concat(Bytes.wrap(pairs.prefixOf(copy))), pairs.second);
        });
  }

  /** Returns the part of this range from this key onward, including the key. */
  public KeyRange<K> from(K key) {
    return narrow(key, Bounds::notBefore);
  }

  /** Returns the part of this range that follows this key. */
  public KeyRange<K> after(K key) {
    return narrow(key, (bounds, stored) -> bounds.notBefore(Rows.successor(stored)));
  }

  /** Returns the part of this range that precedes this key. */
  public KeyRange<K> before(K key) {
    return narrow(key, Bounds::before);
  }

  /** Returns the part of this range up to this key, including the key. */
  public KeyRange<K> through(K key) {
    return narrow(key, (bounds, stored) -> bounds.before(Rows.successor(stored)));
  }

  /**
   * Returns the same keys, for a scan that starts with the highest. The other methods still refer
   * to the ascending order, so {@link #before} resumes such a listing.
   */
  public KeyRange<K> descending() {
    return new KeyRange<>(Direction.DESCENDING, resolver);
  }

  private KeyRange<K> narrow(K key, BiFunction<Bounds, Bytes, Bounds> narrowing) {
    K copy = copyOf(key);
    return new KeyRange<>(
        direction, (base, keys) -> narrowing.apply(resolve(base, keys), stored(base, keys, copy)));
  }

  /** Copies the arrays in a key, which is encoded only once a scan supplies the codec. */
  @SuppressWarnings("unchecked") // Each copy has the class of its original.
  private static <K> K copyOf(K key) {
    if (key instanceof Pair<?, ?> pair) {
      return (K) Pair.of(copyOf(pair.first()), copyOf(pair.second()));
    }
    return key instanceof byte[] array ? (K) array.clone() : key;
  }

  Direction direction() {
    return direction;
  }

  /** Returns the rest of a scan, whose keys are already encoded and start with {@code table}. */
  static <K> KeyRange<K> rest(Bytes table, Bounds rest, Direction direction) {
    return new KeyRange<>(
        direction,
        (base, keys) -> {
          Bytes from = base.concat(rest.from().suffix(table.length()));
          Bounds open = Bounds.startingWith(base).notBefore(from);
          return rest.to().startsWith(table)
              ? open.before(base.concat(rest.to().suffix(table.length())))
              : open;
        });
  }

  /** Encodes the bounds, for stored keys that consist of a base and an encoded key. */
  Bounds resolve(Bytes base, Codec<K> keys) throws Exception {
    return resolver.resolve(base, keys);
  }

  private static <K> Bytes stored(Bytes base, Codec<K> keys, K key) throws Exception {
    return base.concat(Bytes.wrap(keys.encode(key)));
  }
}
