// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.fault.CoreError;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

class ByteViewsProperties {

  @Property(tries = 1000)
  void a_view_behaves_like_a_copy(@ForAll("views") Bytes view, @ForAll("views") Bytes other) {
    Bytes copy = Bytes.wrap(view.toArray());
    Bytes otherCopy = Bytes.wrap(other.toArray());
    List<Function<Bytes, Object>> observations =
        List.of(
            Bytes::length,
            Bytes::isEmpty,
            Bytes::toHex,
            Bytes::decodeUtf8,
            Bytes::crc32c,
            Bytes::hashCode,
            ByteViews::bufferOf,
            it -> Arrays.toString(ByteViews.arrayOf(it)),
            it -> it.prefix(2),
            it -> it.suffix(it.length() / 2),
            it -> new ByteWriter().blob(it).toBytes(),
            it -> Decoded.parse(it, CoreError.ENTRY_MALFORMED, ByteViewsProperties::readTwoParts));

    observations.forEach(observe -> assertThat(observe.apply(view)).isEqualTo(observe.apply(copy)));
    assertThat(view).isEqualTo(copy);
    assertThat(view.compareTo(other)).isEqualTo(copy.compareTo(otherCopy));
    assertThat(view.startsWith(other)).isEqualTo(copy.toHex().startsWith(otherCopy.toHex()));
    assertThat(view.concat(other).toHex()).isEqualTo(copy.toHex() + otherCopy.toHex());
  }

  private static List<Bytes> readTwoParts(ByteReader in) {
    return List.of(in.bytes(in.u8("length"), "first"), in.bytes(in.remaining(), "second"));
  }

  @Property
  void only_a_large_part_keeps_the_whole_alive(@ForAll @IntRange(max = 100) int length) {
    byte[] whole = new byte[100];

    Bytes part = Bytes.wrap(whole).prefix(length);

    assertThat(ByteViews.bufferOf(part).array()).hasSize(length < 50 ? length : 100);
  }

  /// Has few different bytes, so that two views are often equal or share a prefix.
  @Provide
  Arbitrary<Bytes> views() {
    Arbitrary<byte[]> arrays =
        Arbitraries.of((byte) 0, (byte) 1, (byte) 0x80).array(byte[].class).ofSize(6);
    Arbitrary<Integer> indexes = Arbitraries.integers().between(0, 6);
    return Combinators.combine(arrays, indexes, indexes)
        .as((array, a, b) -> ByteViews.of(array, Math.min(a, b), Math.max(a, b)));
  }
}
