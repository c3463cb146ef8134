// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

final class WriteBufferProperties {
  @Property(tries = 500)
  void a_range_scan_shows_the_latest_write_to_each_key_until_it_is_stopped(
      @ForAll("layers") List<Map<Bytes, Optional<Bytes>>> layers,
      @ForAll("numbers") Bytes from,
      @ForAll("numbers") Bytes to,
      @ForAll @IntRange(min = 1, max = 8) int limit) {
    OrderedBytes rows = OrderedBytes.EMPTY;
    NavigableMap<Bytes, Bytes> expected = new TreeMap<>();
    for (Map<Bytes, Optional<Bytes>> writes : layers) {
      WriteBuffer buffer = new WriteBuffer(rows);
      writes.forEach(buffer::put);
      writes.forEach((key, row) -> expected.compute(key, (same, old) -> row.orElse(null)));
      rows = buffer;
    }

    List<Map.Entry<Bytes, Bytes>> visited = new ArrayList<>();
    rows.scanRange(
        from, to, (key, row) -> visited.add(Map.entry(key, row)) && visited.size() < limit);

    assertThat(visited)
        .isEqualTo(
            expected.tailMap(from).entrySet().stream()
                .filter(row -> row.getKey().compareTo(to) < 0)
                .limit(limit)
                .toList());
  }

  @Provide
  Arbitrary<List<Map<Bytes, Optional<Bytes>>>> layers() {
    return Arbitraries.maps(numbers(), numbers().optional(0.7)).ofMaxSize(5).list().ofMaxSize(3);
  }

  @Provide
  Arbitrary<Bytes> numbers() {
    return Arbitraries.longs().between(0, 8).map(Rows::u64);
  }
}
