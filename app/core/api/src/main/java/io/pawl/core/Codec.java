// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.Objects.requireNonNull;

import com.google.common.base.Utf8;
import com.google.common.primitives.Longs;
import io.pawl.core.internal.protocol.json.MismatchException;
import io.pawl.core.internal.protocol.json.RecordFormat;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.wire.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;

/// Converts the keys or the values of a [Table] to bytes and back. Thread-safe if its functions
/// are.
///
/// Any serializer fits for values, and a later release may use another that still decodes the
/// stored rows. A key's bytes identify its row and determine the order of a scan, so a key must
/// encode to the same bytes in every release. The built-in codecs guarantee this, and each
/// documents the order in which its keys sort.
public sealed class Codec<T> permits PairCodec, RecordKeyCodec, ComponentCodec {
  /// Strings, ordered by code point. A string with an unpaired surrogate is rejected.
  public static final Codec<String> UTF_8 =
      of(Codec::encodeUtf8, bytes -> Bytes.wrap(bytes).decodeUtf8().orElseThrow());

  /// Arrays, ordered as unsigned bytes. A transaction copies them.
  public static final Codec<byte[]> BYTES = of(bytes -> bytes, bytes -> bytes);

  /// Numbers in numeric order: big-endian, with the sign bit flipped.
  public static final Codec<Long> LONG =
      of(
          number -> Longs.toByteArray(number ^ Long.MIN_VALUE),
          bytes -> Rows.parseU64(Bytes.wrap(bytes)) ^ Long.MIN_VALUE);

  /// Stored like [#LONG], so that a later release can widen the type.
  public static final Codec<Integer> INTEGER = LONG.map(Integer::longValue, Math::toIntExact);

  /// UUIDs as 36 lowercase characters, the same bytes as those of `UTF_8.map(UUID::toString,
  /// UUID::fromString)`. They sort as unsigned numbers, so those of version 7 sort by time. Note
  /// that `UUID.compareTo` compares signed numbers.
  public static final Codec<UUID> UUID = UTF_8.map(Object::toString, Codec::parseUuid);

  /// Instants in chronological order, to the nanosecond.
  public static final Codec<Instant> INSTANT = of(Codec::encodeInstant, Codec::decodeInstant);

  private static final int INSTANT_BYTES = Long.BYTES + Integer.BYTES;

  private final CheckedFunction<T, byte[], ?> encoder;
  private final CheckedFunction<byte[], T, ?> decoder;

  /// False if this codec is built on [#record], whose bytes neither sort nor stay the same.
  private final boolean suitsKeys;

  Codec(
      CheckedFunction<T, byte[], ?> encoder,
      CheckedFunction<byte[], T, ?> decoder,
      boolean suitsKeys) {
    this.encoder = requireNonNull(encoder);
    this.decoder = requireNonNull(decoder);
    this.suitsKeys = suitsKeys;
  }

  /// Adapts a serializer, as in `Codec.of(Card::toByteArray, Card::parseFrom)`.
  public static <T> Codec<T> of(
      CheckedFunction<T, byte[], ?> encoder, CheckedFunction<byte[], T, ?> decoder) {
    return new Codec<>(encoder, decoder, /* suitsKeys= */ true);
  }

  /// Stores a record, or a sealed interface of records, as JSON. This codec is only for values: for
  /// keys, use [#recordKey].
  ///
  /// A component may be a primitive or its wrapper, a `String`, a `byte[]`, a `UUID`, a
  /// `BigDecimal`, a time such as an `Instant`, an enum, another record or sealed interface, or a
  /// `List`, `Set` or `Map` of those. It may be `Optional`, but never null.
  /// `docs/reference/record-format.md` lists all types. The codec stores what the record's
  /// accessors return, and calls its constructor on every read. It rejects a value that would be
  /// read back as another one, for example because it is masked, or hashed again.
  ///
  /// A later release can add an `Optional` component, which is empty in existing rows. **A row with
  /// a field that the record lacks fails with `CODEC_FAILED`,** so that an earlier release cannot
  /// read the row and write it back without that field. Do not start to set a new component until
  /// every node has it.
  ///
  /// The records of a sealed interface are its cases. **A row stores the simple name of its case,**
  /// so a later release can reorder or move the cases. To rename one, keep both names, and convert
  /// between them with [#map]. A row with an unknown case fails with `CODEC_FAILED`. Do not start
  /// to store a new case until every node has it.
  ///
  /// In Kotlin, mark a data class with `@JvmRecord`. Kotlin has no record without components, so
  /// declare such a case in Java, or give it a component.
  ///
  /// @throws IllegalArgumentException if the type is neither a record nor a sealed interface of
  ///   records, if two cases have the same simple name, or if any component has an unsupported type
  public static <T> Codec<T> record(Class<T> type) {
    RecordFormat<T> format = new RecordFormat<>(type);
    return new Codec<>(format::encode, format::decode, /* suitsKeys= */ false);
  }

  /// Returns a codec for keys that are records. They are ordered by their first component, then by
  /// their second, and so on.
  ///
  /// ```java
  /// record Seat(String hall, int row, int number) {}
  ///
  /// Table<Seat, String> guests = Table.of("guest", Codec.recordKey(Seat.class), Codec.UTF_8);
  /// ```
  ///
  /// A component may be an `int`, a `long`, a `String`, a `byte[]`, a `UUID`, an `Instant`, a
  /// `LocalDate` or another such record, and is never null. It sorts as the built-in codec for its
  /// type does, and dates sort chronologically. A key has the same bytes as the [#pair] of its
  /// first component and the rest, so a table of such pairs can switch to this codec.
  ///
  /// A key has at most [Table#MAX_KEY_BYTES]. A number or a date takes 8 bytes, and each component
  /// but the last takes 2 more, plus 1 for each of its bytes that is zero. The codec stores what
  /// the record holds, and ignores an accessor that you have overridden.
  ///
  /// A key stores no names. A later release can rename the record and its components, but **must
  /// not add, remove or reorder components,** because stored keys could then be read as other keys.
  ///
  /// @throws IllegalArgumentException if the record has no components, or one of an unsupported
  ///   type
  /// @see KeyRange#withLeading
  public static <K extends Record> Codec<K> recordKey(Class<K> type) {
    return RecordKeyCodec.of(type, List.of());
  }

  /// Returns a codec for composite keys, which are ordered by their first part and then by their
  /// second. For more parts, or to name them, use [#recordKey].
  ///
  /// @see KeyRange#withFirst(Object)
  public static <A, B> Codec<Pair<A, B>> pair(Codec<A> first, Codec<B> second) {
    return new PairCodec<>(first, second);
  }

  /// Stores another type as this one, as in `Codec.LONG.map(LocalDate::toEpochDay,
  /// LocalDate::ofEpochDay)`. Keys sort as the stored type does.
  public <U> Codec<U> map(CheckedFunction<U, T, ?> toStored, CheckedFunction<T, U, ?> fromStored) {
    return new Codec<>(
        value -> toBytes(toStored.apply(value)),
        bytes -> fromStored.apply(fromBytes(bytes)),
        suitsKeys);
  }

  /// Returns the bytes that a table would store for a key or a value.
  ///
  /// @throws Fault `CODEC_FAILED` if this codec rejects it
  public byte[] encode(T value) {
    requireNonNull(value);
    return convert(() -> toBytes(value), "Cannot encode a value");
  }

  /// Returns the key or the value that a table would read from these bytes. A codec can use this to
  /// fall back to an older one.
  ///
  /// @throws Fault `CODEC_FAILED` if this codec rejects them
  public T decode(byte[] bytes) {
    requireNonNull(bytes);
    return convert(() -> fromBytes(bytes), "Cannot decode a value");
  }

  /// Lets the JVM's own errors pass. A caller may react to `CODEC_FAILED` by trying an older codec,
  /// and a lack of memory or of a class is no reason for that.
  private static <R> R convert(Callable<R> conversion, String problem) {
    try {
      return conversion.call();
    } catch (VirtualMachineError | LinkageError e) {
      throw e;
    } catch (Exception | Error e) {
      throw failure(problem, e);
    }
  }

  /// Returns the `CODEC_FAILED` fault for what a codec threw, with the same stack trace. It repeats
  /// the message only if Pawl wrote it, because parsers and assertions quote their input, which is
  /// secret.
  static Fault failure(String problem, Throwable thrown) {
    String reason;
    if (thrown instanceof MismatchException) {
      reason = String.valueOf(thrown.getMessage());
    } else if (thrown instanceof Fault nested && nested.sentinel() == CoreError.CODEC_FAILED) {
      reason = nested.detail();
    } else {
      reason = "its codec threw %s.".formatted(thrown.getClass().getName());
    }
    Fault fault = CoreError.CODEC_FAILED.fault("%s: %s", problem, reason);
    fault.setStackTrace(thrown.getStackTrace());
    return fault;
  }

  boolean suitsKeys() {
    return suitsKeys;
  }

  /// Like [#encode], but throws whatever the encoder throws, for the caller to report.
  byte[] toBytes(T value) throws Exception {
    return requireNonNull(encoder.apply(value));
  }

  /// Like [#decode], but throws whatever the decoder throws.
  T fromBytes(byte[] bytes) throws Exception {
    return requireNonNull(decoder.apply(bytes));
  }

  /// Rejects an unpaired surrogate, which [String#getBytes] would turn into a question mark.
  private static byte[] encodeUtf8(String string) {
    try {
      var _ = Utf8.encodedLength(string);
    } catch (IllegalArgumentException _) {
      throw new MismatchException("a string has an unpaired surrogate, which UTF-8 cannot store.");
    }
    return string.getBytes(StandardCharsets.UTF_8);
  }

  /// Rejects other spellings of a UUID, whose rows a lookup would not find.
  private static UUID parseUuid(String text) {
    UUID id = java.util.UUID.fromString(text);
    checkArgument(id.toString().equals(text), "Not a UUID in canonical form.");
    return id;
  }

  private static byte[] encodeInstant(Instant instant) {
    return ByteBuffer.allocate(INSTANT_BYTES)
        .putLong(instant.getEpochSecond() ^ Long.MIN_VALUE)
        .putInt(instant.getNano())
        .array();
  }

  private static Instant decodeInstant(byte[] bytes) {
    checkArgument(bytes.length == INSTANT_BYTES, "Not an instant.");
    ByteBuffer in = ByteBuffer.wrap(bytes);
    long seconds = in.getLong() ^ Long.MIN_VALUE;
    return Instant.ofEpochSecond(seconds, ChronoField.NANO_OF_SECOND.checkValidValue(in.getInt()));
  }
}
