// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.Comparators;
import com.google.common.collect.Range;
import io.pawl.core.internal.replica.store.Direction;
import io.pawl.core.internal.replica.transaction.RowDecoder;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;
import java.util.concurrent.Callable;

/// A name, with codecs for its keys and values. A table needs no declaration, and is empty until a
/// transaction puts a row in it. Its name, keys and values are always encrypted on disk. Immutable.
///
/// ```java
/// static final Table<String, Long> BALANCES = Table.of("balance", Codec.UTF_8, Codec.LONG);
/// ```
public final class Table<K, V> {
  /// The length of the longest encoded key.
  public static final int MAX_KEY_BYTES = 512;

  /// The length of the longest encoded value.
  public static final int MAX_VALUE_BYTES = 1 << 20;

  private final String name;
  private final Bytes prefix;
  private final Codec<K> keys;
  private final Codec<V> values;
  private final RowDecoder decoder = new Decoder();

  private Table(String name, Codec<K> keys, Codec<V> values) {
    this.name = name;
    this.prefix = ApplicationRows.prefixOf(name);
    this.keys = requireNonNull(keys);
    this.values = requireNonNull(values);
  }

  /// Returns a table. Tables with the same name have the same rows.
  ///
  /// @param name 1 to 32 lowercase letters, digits and hyphens
  /// @throws IllegalArgumentException if the name is invalid, or the keys use [Codec#record]
  public static <K, V> Table<K, V> of(String name, Codec<K> keys, Codec<V> values) {
    checkArgument(
        keys.suitsKeys(),
        "Table %s cannot use Codec.record for its keys, because JSON sorts 10 before 2, and changes with the record."
            + " Use Codec.recordKey, which sorts by the components.",
        name);
    return new Table<>(name, keys, values);
  }

  public String name() {
    return name;
  }

  /// Returns the key under which a row is stored.
  Bytes encodeKey(K key) {
    return prefix.concat(copyWithinLimit("key", keyBytes(key), MAX_KEY_BYTES));
  }

  /// Like [#encodeKey], but returns empty if the key is too long for any row to have it.
  Optional<Bytes> encodeKeyIfValid(K key) {
    byte[] bytes = keyBytes(key);
    return bytes.length > MAX_KEY_BYTES
        ? Optional.empty()
        : Optional.of(prefix.concat(Bytes.wrap(bytes)));
  }

  private byte[] keyBytes(K key) {
    requireNonNull(key, "A key must not be null.");
    return convert("encode a key", () -> keys.toBytes(key));
  }

  Bytes encodeValue(V value) {
    requireNonNull(value, "A value must not be null. Remove the row instead.");
    return copyWithinLimit(
        "value", convert("encode a value", () -> values.toBytes(value)), MAX_VALUE_BYTES);
  }

  private Bytes copyWithinLimit(String part, byte[] bytes, int limit) {
    if (bytes.length > limit) {
      throw CoreError.TRANSACTION_TOO_LARGE.fault(
          "A %s for table %s is %s bytes long. The limit is %s.", part, name, bytes.length, limit);
    }
    return Bytes.copyOf(bytes);
  }

  V decodeValue(Bytes plaintext) {
    return convert("decode a value", () -> values.fromBytes(plaintext.toArray()));
  }

  private K decodeKey(Bytes storedKey) {
    return convert(
        "decode a key", () -> keys.fromBytes(storedKey.suffix(prefix.length()).toArray()));
  }

  Row<K, V> decode(Bytes storedKey, Bytes plaintext) {
    return new Row<>(decodeKey(storedKey), decodeValue(plaintext));
  }

  /// Lets a simulation show the rows that a transaction wrote.
  RowDecoder decoder() {
    return decoder;
  }

  private final class Decoder implements RowDecoder {
    @Override
    public Object key(Bytes storedKey) {
      return decodeKey(storedKey);
    }

    @Override
    public Object value(Bytes plaintext) {
      return decodeValue(plaintext);
    }
  }

  /// Returns the stored keys in a range.
  Range<Bytes> keysOf(KeyRange<K> range) {
    KeyBounds bounds = convert("encode a range", () -> range.resolve(prefix, keys));
    // Cut overlong bounds. One byte more than the longest key still compares the same with any key.
    int maxLength = prefix.length() + MAX_KEY_BYTES + 1;
    Bytes from = bounds.from().prefix(maxLength);
    Bytes to = bounds.to().prefix(maxLength);
    return Range.closedOpen(Comparators.min(from, to), to); // Empty if the bounds are reversed.
  }

  /// The reverse of [#keysOf], for the stored keys that a scan has not reached.
  KeyRange<K> rangeOf(Range<Bytes> rest, Direction direction) {
    return KeyRange.restOfScan(
        prefix, new KeyBounds(rest.lowerEndpoint(), rest.upperEndpoint()), direction);
  }

  /// Runs a codec, and reports its failure as a `CODEC_FAILED` that names this table.
  private <T> T convert(String action, Callable<T> conversion) {
    try {
      return conversion.call();
    } catch (InvalidRangeException | VirtualMachineError | LinkageError e) {
      throw e;
    } catch (Exception | Error e) {
      throw Codec.failure("Table %s cannot %s".formatted(name, action), e);
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
