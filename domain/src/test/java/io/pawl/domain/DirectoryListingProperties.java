// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.arbitrary.PlainEnvelope;
import io.pawl.domain.value.ValueChange.Condition;
import io.pawl.domain.value.ValueChange.Put;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.wire.Bytes;
import java.util.Comparator;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class DirectoryListingProperties {
  private static final String LAST = Character.toString(Character.MAX_CODE_POINT);

  @Property
  void a_listing_has_each_child_once_and_in_order(@ForAll("names") List<String> names) {
    TestState state = TestState.founded();
    Bytes envelope = PlainEnvelope.of(TestState.STORAGE, Bytes.EMPTY);
    for (String name : names) {
      state.write(new Put(new ValueName("dir/" + name), Condition.NONE, "", envelope));
    }
    state.write(new Put(new ValueName("dir0"), Condition.NONE, "", envelope));

    assertThat(state.view().values().children("dir/"))
        .isEqualTo(
            names.stream()
                .map(name -> name.replaceFirst("/.*", "/"))
                .distinct()
                .sorted(Comparator.comparing(Bytes::utf8))
                .toList());
  }

  /** Built from the neighbors of the slash and the highest code point, where seeks go wrong. */
  @Provide
  Arbitrary<List<String>> names() {
    return Arbitraries.of("a", ".", "/", "0", LAST)
        .list()
        .ofMinSize(1)
        .ofMaxSize(4)
        .map(parts -> String.join("", parts))
        .list()
        .ofMaxSize(60);
  }
}
