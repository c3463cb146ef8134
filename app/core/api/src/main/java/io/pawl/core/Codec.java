// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Utf8;
import com.google.common.primitives.Longs;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.wire.Bytes;
import java.nio.charset.StandardCharsets;

/**
 * Converts the keys or the values of a {@link Table} to bytes and back. Thread-safe if its
 * functions are.
 *
 * <p>Any serializer fits for values, and a later release may use another that still decodes the
 * stored rows. A key's bytes identify its row and determine the order of a scan, so a key must
 * encode to the same bytes in every release. The built-in codecs guarantee this, and each documents
 * the order in which its keys sort.
 */
public sealed class Codec<T> permits PairCodec {
  /** Strings, ordered by code point. */
  public static final Codec<String> UTF_8 =
      of(Codec::encodeUtf8, bytes -> Bytes.wrap(bytes).decodeUtf8().orElseThrow());

  /** Arrays, ordered as unsigned bytes. A transaction copies them. */
  public static final Codec<byte[]> BYTES = of(bytes -> bytes, bytes -> bytes);

  /** Numbers in numeric order: big-endian, with the sign bit flipped. */
  public static final Codec<Long> LONG =
      of(
          number -> Longs.toByteArray(number ^ Long.MIN_VALUE),
          bytes -> Rows.number(Bytes.wrap(bytes)) ^ Long.MIN_VALUE);

  /** Stored like {@link #LONG}, so that a later release can widen the type. */
  public static final Codec<Integer> INTEGER = LONG.map(Integer::longValue, Math::toIntExact);

  private final Conversion<T, byte[]> encoder;
  private final Conversion<byte[], T> decoder;

  /** A function that may throw any exception to reject its input. */
  @FunctionalInterface
  public interface Conversion<A, B> {
    B apply(A input) throws Exception;
  }

  Codec(Conversion<T, byte[]> encoder, Conversion<byte[], T> decoder) {
    this.encoder = requireNonNull(encoder);
    this.decoder = requireNonNull(decoder);
  }

  /** Adapts a serializer, as in {@code Codec.of(Card::toByteArray, Card::parseFrom)}. */
  public static <T> Codec<T> of(Conversion<T, byte[]> encoder, Conversion<byte[], T> decoder) {
    return new Codec<>(encoder, decoder);
  }

  /**
   * Returns a codec for composite keys, which are ordered by their first part and then by their
   * second. For three parts, make the second part another pair.
   *
   * @see KeyRange#withFirst(Object)
   */
  public static <A, B> Codec<Pair<A, B>> pair(Codec<A> first, Codec<B> second) {
    return new PairCodec<>(first, second);
  }

  /**
   * Stores another type as this one, as in {@code Codec.UTF_8.map(UUID::toString,
   * UUID::fromString)}.
   */
  public <U> Codec<U> map(Conversion<U, T> toStored, Conversion<T, U> fromStored) {
    return of(value -> encode(toStored.apply(value)), bytes -> fromStored.apply(decode(bytes)));
  }

  byte[] encode(T value) throws Exception {
    return requireNonNull(encoder.apply(value));
  }

  T decode(byte[] bytes) throws Exception {
    return requireNonNull(decoder.apply(bytes));
  }

  /**
   * Rejects an unpaired surrogate, which {@link String#getBytes} would turn into a question mark.
   */
  private static byte[] encodeUtf8(String string) {
    var unused = Utf8.encodedLength(string);
    return string.getBytes(StandardCharsets.UTF_8);
  }
}
