// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Range;
import com.google.common.math.IntMath;
import io.pawl.core.internal.replica.store.Direction;
import io.pawl.core.internal.replica.transaction.VersionTree.Version;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.wire.Bytes;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Compares the tree with a list of its versions. */
final class VersionTreeProperties {
  private int comparisons;

  /** With a stride of 1 or -1, the keys are added in order, as those of a queue are. */
  @Property
  void it_finds_what_a_list_does_in_a_logarithmic_number_of_steps(
      @ForAll @IntRange(min = 1, max = 200) int keys,
      @ForAll @IntRange(min = -40, max = 40) int stride,
      @ForAll Random random) {
    VersionTree tree = new VersionTree(this::compare);
    List<Version> model = new ArrayList<>();
    int number = 0;

    for (int state = 1; state <= 60; state++) {
      for (int left = random.nextInt(20); left > 0; left--) {
        number = Math.floorMod(number + stride, keys);
        Version version = new Version(Rows.u64(number), state, Optional.empty(), number);
        tree.add(version);
        model.add(version);
      }
      if (random.nextInt(8) == 0) {
        long last = random.nextInt(state + 1);
        tree.removeReplacedBy(last);
        model.removeIf(version -> version.replacedBy() <= last);
      }

      assertThat(tree.bytes()).isEqualTo(model.stream().mapToInt(Version::bytes).sum());
      verifyLookup(tree, model, Rows.u64(random.nextInt(keys)), random.nextInt(state));
      int from = random.nextInt(keys);
      Range<Bytes> range = Range.closedOpen(Rows.u64(from), Rows.u64(from + random.nextInt(keys)));
      int after = random.nextInt(state);
      verifySearch(tree, model, range, Range.openClosed(after, after + random.nextInt(state)));
    }
  }

  private void verifyLookup(VersionTree tree, List<Version> model, Bytes key, long state) {
    comparisons = 0;

    assertThat(tree.find(key, state))
        .isEqualTo(
            model.stream()
                .filter(version -> version.key().equals(key) && version.replacedBy() > state)
                .findFirst());

    int maxHeight = 3 * IntMath.log2(model.size() + 2, RoundingMode.CEILING) / 2;
    assertThat(comparisons).isLessThanOrEqualTo(maxHeight);
  }

  private static void verifySearch(
      VersionTree tree, List<Version> model, Range<Bytes> range, Range<Integer> states) {
    for (Direction direction : Direction.values()) {
      assertThat(
              tree.firstChanged(range, direction, states.lowerEndpoint(), states.upperEndpoint()))
          .isEqualTo(
              model.stream()
                  .filter(version -> states.contains((int) version.replacedBy()))
                  .map(Version::key)
                  .filter(range)
                  .min(direction.order()));
    }
  }

  private int compare(Bytes one, Bytes other) {
    comparisons++;
    return one.compareTo(other);
  }
}
