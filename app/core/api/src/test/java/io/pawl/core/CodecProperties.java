// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Ascii;
import io.pawl.core.RecordFormatTest.Numbers;
import io.pawl.core.RecordFormatTest.Status;
import io.pawl.core.RecordFormatTest.Texts;
import io.pawl.core.RecordFormatTest.Times;
import io.pawl.core.RecordFormatTest.Tree;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.Size;

/// The built-in codecs keep their values and their order, and reject what they did not write.
final class CodecProperties {
  private static final Comparator<UUID> UNSIGNED =
      Comparator.comparing(UUID::getMostSignificantBits, Long::compareUnsigned)
          .thenComparing(UUID::getLeastSignificantBits, Long::compareUnsigned);

  record Measurement(double precise, float rough, Optional<BigDecimal> exact) {}

  record Sample(
      Instant at, UUID id, Measurement part, Map<String, List<Long>> series, Set<Status> states) {}

  @Property
  void keys_keep_their_values_and_their_order(
      @ForAll("instants") Instant time,
      @ForAll("instants") Instant otherTime,
      @ForAll("ids") UUID id,
      @ForAll("ids") UUID otherId)
      throws Exception {
    assertKeeps(Codec.INSTANT, Comparator.naturalOrder(), time, otherTime);
    assertKeeps(Codec.UUID, UNSIGNED, id, otherId);
    assertKeeps(
        Codec.pair(Codec.INSTANT, Codec.UUID),
        Comparator.<Pair<Instant, UUID>, Instant>comparing(Pair::first)
            .thenComparing(Pair::second, UNSIGNED),
        Pair.of(time, id),
        Pair.of(otherTime, otherId));
  }

  private static <K> void assertKeeps(Codec<K> codec, Comparator<K> order, K first, K second)
      throws Exception {
    assertThat(codec.decode(codec.encode(first))).isEqualTo(first);
    assertThat(Integer.signum(Arrays.compareUnsigned(codec.encode(first), codec.encode(second))))
        .isEqualTo(Integer.signum(order.compare(first, second)));
  }

  @Property(tries = 300)
  void a_record_round_trips(
      @ForAll("instants") Instant at,
      @ForAll("ids") UUID id,
      @ForAll long doubleBits,
      @ForAll int floatBits,
      @ForAll Optional<BigDecimal> exact,
      @ForAll @Size(max = 3) Map<String, @Size(max = 3) List<Long>> series,
      @ForAll Set<Status> states)
      throws Exception {
    Codec<Sample> codec = Codec.record(Sample.class);
    Measurement part =
        new Measurement(
            Double.longBitsToDouble(doubleBits), Float.intBitsToFloat(floatBits), exact);
    Sample sample = new Sample(at, id, part, series, states);

    assertThat(codec.decode(codec.encode(sample))).isEqualTo(sample);
  }

  @Example
  void a_codec_can_fall_back_to_another_and_neither_quotes_its_input() {
    Codec<Long> decimal = Codec.UTF_8.map(Object::toString, Long::parseLong);
    Codec<Long> either =
        Codec.of(
            Codec.LONG::encode,
            bytes -> {
              try {
                return Codec.LONG.decode(bytes);
              } catch (Fault older) {
                return decimal.decode(bytes);
              }
            });

    assertThat(either.decode(decimal.encode(42L))).isEqualTo(42);
    assertThat(either.decode(either.encode(42L))).isEqualTo(42);
    assertThatThrownBy(() -> either.decode("s3cret".getBytes(UTF_8)))
        .hasMessageContainingAll("CODEC_FAILED", "NumberFormatException")
        .hasMessageNotContaining("s3cret")
        .hasNoCause();
  }

  /// As if Berlin had been at +05:00 when the row was stored, and its rules had changed since.
  @Example
  void a_zoned_time_keeps_its_instant_and_not_its_time_of_day() {
    record Meeting(ZonedDateTime at) {}
    byte[] stored = "{\"at\":\"2020-01-01T09:00+05:00[Europe/Berlin]\"}".getBytes(UTF_8);

    assertThat(Codec.record(Meeting.class).decode(stored).at())
        .hasToString("2020-01-01T05:00+01:00[Europe/Berlin]");
  }

  /// Otherwise, a scan would return a key that a lookup or a removal misses.
  @Property
  void damaged_bytes_are_rejected_unless_they_are_exactly_another_key(
      @ForAll("instants") Instant at,
      @ForAll("ids") UUID id,
      @ForAll("damages") UnaryOperator<byte[]> damage)
      throws Exception {
    Codec<Pair<Instant, UUID>> codec = Codec.pair(Codec.INSTANT, Codec.UUID);
    byte[] damaged = damage.apply(codec.encode(Pair.of(at, id)));

    Optional<Pair<Instant, UUID>> decoded = decode(codec, damaged, "its codec threw");

    if (decoded.isPresent()) {
      assertThat(codec.encode(decoded.get())).isEqualTo(damaged);
    }
  }

  @Property
  void a_damaged_record_fails_only_with_an_error_that_names_it(
      @ForAll("damages") UnaryOperator<byte[]> damage) throws IOException {
    for (Class<? extends Record> type :
        List.of(Numbers.class, Texts.class, Times.class, Tree.class)) {
      String golden = RecordFormatTest.golden(Ascii.toLowerCase(type.getSimpleName()) + ".json");

      decode(Codec.record(type), damage.apply(golden.getBytes(UTF_8)), type.getSimpleName());
    }
  }

  /// Returns empty if the bytes are rejected, which must be for the given reason.
  private static <T> Optional<T> decode(Codec<T> codec, byte[] bytes, String reason) {
    try {
      return Optional.of(Table.of("sample", Codec.UTF_8, codec).decodeValue(Bytes.wrap(bytes)));
    } catch (Fault fault) {
      assertThat(fault).hasMessageContainingAll("CODEC_FAILED: Table sample", reason).hasNoCause();
      return Optional.empty();
    }
  }

  /// Replaces up to two bytes with up to two others.
  @Provide
  Arbitrary<UnaryOperator<byte[]>> damages() {
    return Combinators.combine(
            Arbitraries.integers().greaterOrEqual(0),
            Arbitraries.integers().between(0, 2),
            Arbitraries.bytes().array(byte[].class).ofMaxSize(2))
        .as((position, removed, inserted) ->
            bytes -> {
              int start = position % (bytes.length - removed + 1);
              Bytes original = Bytes.wrap(bytes);
              return original
                  .prefix(start)
                  .concat(Bytes.wrap(inserted))
                  .concat(original.suffix(start + removed))
                  .toArray();
            });
  }

  @Provide
  Arbitrary<Instant> instants() {
    Arbitrary<Long> anySecond =
        Arbitraries.longs().between(Instant.MIN.getEpochSecond(), Instant.MAX.getEpochSecond());
    return Combinators.combine(
            Arbitraries.oneOf(anySecond, Arbitraries.of(-1L, 0L)),
            Arbitraries.longs().between(0, 999_999_999))
        .as(Instant::ofEpochSecond);
  }

  @Provide
  Arbitrary<UUID> ids() {
    return Combinators.combine(Arbitraries.longs(), Arbitraries.longs()).as(UUID::new);
  }
}
