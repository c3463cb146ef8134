// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.stream.Collectors.joining;

import com.google.common.collect.Lists;
import io.pawl.core.internal.replica.store.Direction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.wire.Bytes;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The consecutive keys that a scan covers, in the order of their table's [Codec]. Immutable. A
/// range copies keys that are arrays, or pairs of arrays. Do not change a key of another mutable
/// type while a range that was made from it is in use.
///
/// ```java
/// KeyRange.prefix("2026-")                   // strings that start with "2026-"
/// KeyRange.between(10L, 20L)                 // from 10 to 19
/// KeyRange.withFirst(merchant)               // pairs whose first part is this merchant
/// KeyRange.withFirstIn(KeyRange.between(a, b)) // pairs whose first part is in a range
/// KeyRange.withLeading(hall, row)            // records that start with these components
/// KeyRange.<String>all().after(lastTitle)    // resumes a listing
/// KeyRange.<Long>all().through(id).descending() // from this id down
/// ```
public final class KeyRange<K> {
  private final Resolver<K> resolver;
  private final Direction direction;

  /// How this range was made, apart from its direction.
  private final Supplier<String> description;

  /// Encodes a range. That has to wait for a scan, because only the table knows the codec.
  private interface Resolver<K> {
    KeyBounds resolve(Bytes base, Codec<K> keys) throws Exception;
  }

  private KeyRange(Direction direction, Supplier<String> description, Resolver<K> resolver) {
    this.direction = direction;
    this.description = description;
    this.resolver = resolver;
  }

  /// Every key of the table.
  public static <K> KeyRange<K> all() {
    return new KeyRange<>(
        Direction.ASCENDING, () -> "all()", (base, keys) -> KeyBounds.startingWith(base));
  }

  /// The keys whose bytes start with those of this one, which suits strings and arrays. For the
  /// first components of a record, use [#withLeading] instead.
  public static <K> KeyRange<K> prefix(K prefix) {
    K copy = copyOf(prefix);
    return new KeyRange<>(
        Direction.ASCENDING,
        () -> "prefix(%s)".formatted(describe(copy)),
        (base, keys) -> KeyBounds.startingWith(storedKey(base, keys, copy)));
  }

  /// The keys from the first up to, but excluding, the second.
  public static <K> KeyRange<K> between(K inclusive, K exclusive) {
    return KeyRange.<K>all().from(inclusive).before(exclusive);
  }

  /// The pairs with this first part. Their codec must come directly from [Codec#pair], or the scan
  /// throws [IllegalArgumentException].
  public static <A, B> KeyRange<Pair<A, B>> withFirst(A first) {
    return withFirst(first, all());
  }

  /// The pairs with this first part, and a second part in a range, in that range's order.
  public static <A, B> KeyRange<Pair<A, B>> withFirst(A first, KeyRange<B> second) {
    A copy = copyOf(first);
    return new KeyRange<>(
        second.direction,
        () -> "withFirst(%s, %s)".formatted(describe(copy), second.description.get()),
        (base, keys) -> {
          PairCodec<A, B> pairs = requirePairs(keys);
          return second.resolve(base.concat(Bytes.wrap(pairs.prefixOf(copy))), pairs.second);
        });
  }

  /// The pairs whose first part is in a range, in that range's order. As for [#withFirst(Object)],
  /// their codec must come directly from [Codec#pair].
  public static <A, B> KeyRange<Pair<A, B>> withFirstIn(KeyRange<A> first) {
    return new KeyRange<>(
        first.direction,
        () -> "withFirstIn(%s)".formatted(first.description.get()),
        (base, keys) -> first.resolve(base, requirePairs(keys).first).asFirstPartsOfPairs(base));
  }

  /// The [record keys][Codec#recordKey] that start with these components. The last argument may be
  /// a range instead of a value. It then bounds its component, and the keys are in that range's
  /// order.
  ///
  /// ```java
  /// record Seat(String hall, int row, int number) {}
  ///
  /// KeyRange.withLeading("Globe")                         // the seats of one hall
  /// KeyRange.withLeading("Globe", 7)                      // those in its row 7
  /// KeyRange.withLeading("Globe", KeyRange.between(1, 4)) // those in its rows 1 to 3
  /// KeyRange.withLeading(KeyRange.prefix("G"))            // those of the halls that start with G
  /// KeyRange.<Seat>withLeading("Globe", 7).descending()   // a chain of calls needs the type
  /// ```
  ///
  /// The compiler cannot check the arguments, so the scan does. It throws
  /// [IllegalArgumentException] if there are too many, if one does not have the type of its
  /// component, such as `7` for a `long`, or if the codec does not come directly from
  /// [Codec#recordKey].
  ///
  /// @throws IllegalArgumentException if an argument is null, or a range that is not the last
  public static <K extends Record> KeyRange<K> withLeading(Object first, Object... more) {
    List<Object> arguments = Lists.asList(first, more).stream().map(KeyRange::copyOf).toList();
    checkArgument(
        !arguments.contains(null), "A component of a key is never null. Pass a value or a range.");
    List<Object> values = arguments.subList(0, arguments.size() - 1);
    checkArgument(
        values.stream().noneMatch(KeyRange.class::isInstance),
        "Only the last argument of withLeading can be a range, because the keys must be consecutive. Filter the rows by the later components instead.");
    KeyRange<Object> last = asRange(arguments.getLast());
    return new KeyRange<>(
        last.direction,
        () ->
            arguments.stream().map(KeyRange::describe).collect(joining(", ", "withLeading(", ")")),
        (base, keys) -> KeyBounds.ofRecords(base, requireRecords(keys), values, last));
  }

  /// Turns a value into the range that contains only that value.
  @SuppressWarnings("unchecked") // The component's codec checks the type of each bound.
  private static KeyRange<Object> asRange(Object argument) {
    return argument instanceof KeyRange<?> range
        ? (KeyRange<Object>) range
        : all().from(argument).through(argument);
  }

  /// Returns the part of this range from this key onward, including the key.
  public KeyRange<K> from(K key) {
    return narrow("from", key, KeyBounds::notBefore);
  }

  /// Returns the part of this range that follows this key.
  public KeyRange<K> after(K key) {
    return narrow("after", key, (bounds, stored) -> bounds.notBefore(Rows.successor(stored)));
  }

  /// Returns the part of this range that precedes this key.
  public KeyRange<K> before(K key) {
    return narrow("before", key, KeyBounds::before);
  }

  /// Returns the part of this range up to this key, including the key.
  public KeyRange<K> through(K key) {
    return narrow("through", key, (bounds, stored) -> bounds.before(Rows.successor(stored)));
  }

  /// Returns the same keys, for a scan that starts with the highest. The other methods still refer
  /// to the ascending order, so [#before] resumes such a listing.
  public KeyRange<K> descending() {
    return new KeyRange<>(Direction.DESCENDING, description, resolver);
  }

  private KeyRange<K> narrow(
      String method, K key, BiFunction<KeyBounds, Bytes, KeyBounds> narrowing) {
    K copy = copyOf(key);
    return new KeyRange<>(
        direction,
        () -> "%s.%s(%s)".formatted(description.get(), method, describe(copy)),
        (base, keys) -> narrowing.apply(resolve(base, keys), storedKey(base, keys, copy)));
  }

  /// Copies the arrays in a key, because the caller could change them before a scan encodes it.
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

  /// Returns the range for [Page#next], from the stored keys that a scan has not reached.
  static <K> KeyRange<K> restOfScan(Bytes tablePrefix, KeyBounds rest, Direction direction) {
    return new KeyRange<>(
        direction,
        () -> "restOfScan()",
        (base, keys) -> {
          if (keys instanceof ComponentCodec) {
            throw new InvalidRangeException(
                "The next range of a page cannot bound %s. Scan that range itself, without KeyRange.withLeading.",
                keys);
          }
          return rest.rebased(tablePrefix, base);
        });
  }

  /// Returns the stored keys in this range, each of which is the base followed by an encoded key.
  KeyBounds resolve(Bytes base, Codec<K> keys) throws Exception {
    return resolver.resolve(base, keys);
  }

  private static <K> Bytes storedKey(Bytes base, Codec<K> keys, K key) throws Exception {
    return base.concat(Bytes.wrap(keys.toBytes(key)));
  }

  private static <A, B> PairCodec<A, B> requirePairs(Codec<Pair<A, B>> keys) {
    if (keys instanceof PairCodec<A, B> pairs) {
      return pairs;
    }
    throw new InvalidRangeException(
        "KeyRange.withFirst and withFirstIn need a codec that comes directly from Codec.pair, not from Codec.of"
            + " or map. Scan this table with KeyRange.between or KeyRange.prefix instead.");
  }

  private static RecordKeyCodec<?> requireRecords(Codec<?> keys) {
    if (keys instanceof RecordKeyCodec<?> records) {
      return records;
    }
    throw new InvalidRangeException(
        "KeyRange.withLeading needs a codec that comes directly from Codec.recordKey, and cannot be its own argument. Use KeyRange.withFirst for pairs, and otherwise KeyRange.between.");
  }

  /// Describes this range as the calls that would make it, including their keys.
  @Override
  public String toString() {
    return description.get() + (direction == Direction.DESCENDING ? ".descending()" : "");
  }

  private static String describe(@Nullable Object key) {
    if (key instanceof Pair<?, ?> pair) {
      return "(%s, %s)".formatted(describe(pair.first()), describe(pair.second()));
    }
    return key instanceof byte[] array ? Arrays.toString(array) : String.valueOf(key);
  }
}
