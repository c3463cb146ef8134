// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

final class BucketsProperties {
  @Property
  void every_item_is_in_one_of_a_few_equal_buckets(
      @ForAll @IntRange(min = 1, max = 10) int halfLimit,
      @ForAll @IntRange(min = 1, max = 500) int count) {
    int limit = 2 * halfLimit;
    List<Integer> items = IntStream.range(0, count).boxed().toList();
    Buckets<List<Integer>> buckets =
        new Buckets<>(limit, (first, second) -> Buckets.union(first, second, count));

    items.forEach(item -> buckets.add(List.of(item)));

    List<List<Integer>> result = buckets.toList();
    assertThat(result)
        .isEqualTo(Lists.partition(items, result.getFirst().size()))
        .hasSizeBetween(count <= limit ? count : halfLimit + 1, limit);
  }
}
