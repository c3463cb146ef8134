// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.util.Comparator.comparing;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.fault.Fault;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/// Record keys keep their values and their order, and reject what they did not write.
final class RecordKeyProperties {
  record Version(int major, Long minor) {}

  /// Has a component of every supported type.
  @SuppressWarnings("ArrayRecordComponent")
  record Key(
      String name,
      byte[] digest,
      Version version,
      UUID id,
      Instant at,
      LocalDate day,
      long count) {}

  private static final Codec<Key> KEYS = Codec.recordKey(Key.class);

  private static final Comparator<Key> ORDER =
      comparing((Key key) -> key.name().codePoints().toArray(), Arrays::compare)
          .thenComparing(Key::digest, Arrays::compareUnsigned)
          .thenComparingInt(key -> key.version().major())
          .thenComparing(key -> key.version().minor())
          .thenComparing(key -> key.id().getMostSignificantBits(), Long::compareUnsigned)
          .thenComparing(key -> key.id().getLeastSignificantBits(), Long::compareUnsigned)
          .thenComparing(Key::at)
          .thenComparing(Key::day)
          .thenComparingLong(Key::count);

  @Property(tries = 300)
  void a_key_round_trips(@ForAll("keys") Key key) {
    assertThat(KEYS.decode(KEYS.encode(key))).usingComparator(ORDER).isEqualTo(key);
  }

  /// Two random keys would nearly always differ in their first component.
  @Property(tries = 1000)
  void keys_sort_by_their_components(
      @ForAll("keys") Key key, @ForAll("keys") Key rest, @ForAll @IntRange(max = 7) int shared) {
    Key other =
        new Key(
            (shared > 0 ? key : rest).name(),
            (shared > 1 ? key : rest).digest(),
            (shared > 2 ? key : rest).version(),
            (shared > 3 ? key : rest).id(),
            (shared > 4 ? key : rest).at(),
            (shared > 5 ? key : rest).day(),
            (shared > 6 ? key : rest).count());

    assertThat(Integer.signum(Arrays.compareUnsigned(KEYS.encode(key), KEYS.encode(other))))
        .isEqualTo(Integer.signum(ORDER.compare(key, other)));
  }

  @Property
  void a_key_has_the_bytes_of_nested_pairs(@ForAll("keys") Key key) {
    Codec<LocalDate> days = Codec.LONG.map(LocalDate::toEpochDay, LocalDate::ofEpochDay);
    var versions = Codec.pair(Codec.INTEGER, Codec.LONG);
    var tails = Codec.pair(Codec.UUID, Codec.pair(Codec.INSTANT, Codec.pair(days, Codec.LONG)));
    var pairs = Codec.pair(Codec.UTF_8, Codec.pair(Codec.BYTES, Codec.pair(versions, tails)));
    var version = Pair.of(key.version().major(), key.version().minor());
    var tail = Pair.of(key.id(), Pair.of(key.at(), Pair.of(key.day(), key.count())));
    var pair = Pair.of(key.name(), Pair.of(key.digest(), Pair.of(version, tail)));

    assertThat(KEYS.encode(key)).isEqualTo(pairs.encode(pair));
  }

  /// Stored keys must keep their meaning in every release. Never edit these bytes.
  @Example
  void the_encoding_is_fixed() {
    Key key =
        new Key(
            "é\0",
            new byte[] {0, -1},
            new Version(-1, -2L),
            new UUID(-1, -1),
            Instant.ofEpochSecond(-1, 2),
            LocalDate.of(1969, 12, 29),
            1);
    List<String> components =
        List.of(
            "c3a900ff",
            "00ffff",
            "7fffffffffffffff" + "00ff00ff" + "7ffffffffffffffe",
            "66666666666666662d666666662d666666662d666666662d666666666666666666666666",
            "7fffffffffffffff" + "00ff00ff00ff02",
            "7ffffffffffffffd",
            "8000000000000001");
    byte[] golden = HexFormat.of().parseHex(String.join("0000", components));

    assertThat(KEYS.encode(key)).isEqualTo(golden);
    assertThat(KEYS.decode(golden)).usingComparator(ORDER).isEqualTo(key);
  }

  /// The whole message is known, so it quotes nothing.
  @Property(tries = 1000)
  void damaged_bytes_are_rejected_unless_they_are_exactly_another_key(
      @ForAll("keys") Key key, @ForAll("damages") UnaryOperator<byte[]> damage) {
    byte[] damaged = damage.apply(KEYS.encode(key));
    Key decoded;
    try {
      decoded = KEYS.decode(damaged);
    } catch (Fault fault) {
      assertThat(fault).hasMessageContaining("CODEC_FAILED").hasNoCause();
      assertThat(fault.detail())
          .matches(
              "Cannot decode a value: a stored key has no valid (Key|Version)\\.[a-z]+\\. Declare the"
                  + " components with which the table was written, in the same order\\. To change"
                  + " them, move the rows to a new table\\.");
      return;
    }
    assertThat(KEYS.encode(decoded)).isEqualTo(damaged);
  }

  @Provide
  Arbitrary<UnaryOperator<byte[]>> damages() {
    return Arbitraries.oneOf(
        new CodecProperties().damages(),
        Arbitraries.integers().between(0, 200).map(length -> bytes -> Arrays.copyOf(bytes, length)),
        Arbitraries.bytes().array(byte[].class).map(noise -> _ -> noise));
  }

  @Provide
  Arbitrary<Key> keys() {
    CodecProperties scalars = new CodecProperties();
    return Combinators.combine(
            Arbitraries.of("\0", "\1", "a", "\uffff", "😀")
                .list()
                .ofMaxSize(3)
                .map(characters -> String.join("", characters)),
            Arbitraries.of((byte) 0, (byte) 1, (byte) -1).array(byte[].class).ofMaxSize(3),
            Combinators.combine(Arbitraries.integers(), Arbitraries.longs()).as(Version::new),
            scalars.ids(),
            scalars.instants(),
            Arbitraries.longs()
                .between(LocalDate.MIN.toEpochDay(), LocalDate.MAX.toEpochDay())
                .map(LocalDate::ofEpochDay),
            Arbitraries.longs())
        .as(Key::new);
  }
}
