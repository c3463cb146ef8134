// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import com.google.common.collect.Range;
import io.pawl.domain.commit.Footprint;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

final class TriggersProperties {
  @Property
  void a_change_fires_exactly_the_triggers_whose_ranges_it_touches(
      @ForAll("ranges") List<Range<Bytes>> ranges, @ForAll("changes") List<Set<Bytes>> changes) {
    Triggers triggers = new Triggers();
    List<CompletableFuture<Void>> fired = new ArrayList<>();
    for (Range<Bytes> range : ranges) {
      CompletableFuture<Void> trigger = new CompletableFuture<>();
      fired.add(trigger);
      triggers.add(Footprint.of(Stream.of(range)), trigger);
    }

    changes.forEach(keys -> triggers.fire(new TreeSet<>(keys)));

    assertThat(Lists.transform(fired, CompletableFuture::isDone))
        .isEqualTo(
            Lists.transform(
                ranges,
                range ->
                    changes.stream().flatMap(Set::stream).anyMatch(key -> range.contains(key))));
    triggers.fireAll();
    assertThat(fired).allMatch(CompletableFuture::isDone);
  }

  @Provide
  Arbitrary<List<Range<Bytes>>> ranges() {
    return keys()
        .set()
        .ofSize(2)
        .map(bounds -> Range.closedOpen(Collections.min(bounds), Collections.max(bounds)))
        .list()
        .ofMaxSize(10);
  }

  @Provide
  Arbitrary<List<Set<Bytes>>> changes() {
    return keys().set().ofMaxSize(2).list().ofMaxSize(3);
  }

  private static Arbitrary<Bytes> keys() {
    return Arbitraries.strings().withChars("abc").ofMaxLength(3).map(Bytes::utf8);
  }
}
