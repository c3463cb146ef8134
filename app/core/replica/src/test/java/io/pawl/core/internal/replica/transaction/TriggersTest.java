// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Range;
import io.pawl.domain.commit.Footprint;
import io.pawl.domain.wire.Bytes;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("faults")
final class TriggersTest {
  private static final int SHORTEST_PREFIX = 700;
  private static final int KEY_LENGTH = 900;

  @Test
  void a_change_whose_watched_prefixes_would_fill_the_heap_is_examined() {
    Triggers triggers = new Triggers();
    CompletableFuture<Void> trigger = new CompletableFuture<>();
    Stream<Range<Bytes>> ranges =
        IntStream.range(SHORTEST_PREFIX, KEY_LENGTH)
            .mapToObj("w"::repeat)
            .map(prefix -> Range.closedOpen(Bytes.utf8(prefix + "a"), Bytes.utf8(prefix + "b")));
    triggers.add(Footprint.of(ranges), trigger);
    long prefixBytesPerKey = IntStream.range(SHORTEST_PREFIX, KEY_LENGTH).sum();
    NavigableSet<Bytes> changed =
        IntStream.iterate(0, row -> row + 1)
            .limit(Runtime.getRuntime().maxMemory() / prefixBytesPerKey)
            .mapToObj(row -> Bytes.utf8(row + "k".repeat(KEY_LENGTH)))
            .collect(toCollection(TreeSet::new));
    changed.add(Bytes.utf8("w".repeat(SHORTEST_PREFIX) + "a"));

    triggers.fire(changed);

    assertThat(trigger).isDone();
  }
}
