// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.state;

import static io.pawl.secrets.server.pipeline.Collisions.assertCollisionsAreCheap;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("faults")
final class CollidingNamesTest {
  @Test
  void the_names_in_a_transaction_do_not_take_quadratic_time() {
    assertCollisionsAreCheap(
        Write.MAX_CHANGES,
        names -> {
          List<ValueChange> changes = names.stream().map(CollidingNamesTest::deletion).toList();
          return () -> new Write(0, changes);
        });
  }

  private static ValueChange deletion(String name) {
    return new ValueChange.Delete(new ValueName(name), ValueChange.Condition.NONE, false);
  }
}
