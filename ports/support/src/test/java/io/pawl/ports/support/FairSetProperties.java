// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

final class FairSetProperties {
  private static final int CAPACITY = 6;

  /// A positive step adds an element for that owner, and a negative one removes its newest.
  @Property
  void a_full_set_evicts_the_oldest_element_of_the_largest_owner(
      @ForAll @Size(min = 20, max = 60) List<@IntRange(min = -4, max = 8) Integer> steps) {
    FairSet<Integer, Integer> set = new FairSet<>(CAPACITY);
    ListMultimap<Integer, Integer> model = ArrayListMultimap.create();
    for (int element = 0; element < steps.size(); element++) {
      int owner = Math.abs(steps.get(element));
      List<Integer> owned = model.get(owner);
      if (steps.get(element) > 0) {
        owned.add(element);
        Optional<Integer> evicted = set.add(owner, element);
        assertThat(evicted.isPresent()).isEqualTo(model.size() > CAPACITY);
        if (evicted.isPresent()) {
          List<Integer> victim = model.get(steps.get(evicted.get()));
          assertThat(model.asMap().values())
              .map(Collection::size)
              .allMatch(n -> n <= victim.size());
          assertThat(victim.removeFirst()).isEqualTo(evicted.get());
        }
      } else if (!owned.isEmpty()) {
        set.remove(owner, owned.removeLast());
      }
    }
  }
}
