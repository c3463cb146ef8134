// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import static io.pawl.core.internal.replica.TestStates.TINY;
import static io.pawl.core.internal.replica.store.NumberedStates.changesTo;
import static io.pawl.core.internal.replica.store.NumberedStates.stateOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.Race;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.core.internal.replica.store.Direction;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.core.internal.replica.store.NumberedStates;
import io.pawl.domain.wire.Bytes;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Races readers against the applier and against flushes, which delete the pages of old states.
final class ReadersRaceTest {
  private static final int STATES = 300;

  @Test
  void each_reader_sees_one_state_and_never_an_older_one_than_before() {
    Race.repeat(
        3,
        () -> {
          LocalStore store = TestStates.newInstalledStore(TINY);
          store.commit(changesTo(0));
          Readers readers = new Readers(store);
          Race.run(
              () -> applyAll(readers, store),
              () -> readUntilLast(readers, Direction.ASCENDING),
              () -> readUntilLast(readers, Direction.DESCENDING));
        });
  }

  private static void applyAll(Readers readers, LocalStore store) {
    for (int state = 1; state <= STATES; state++) {
      Map<Bytes, Optional<Bytes>> changes = changesTo(state);
      readers.aroundCommit(1, changes, () -> store.commit(changes));
      if (state % 2 == 0) {
        store.sync();
      }
    }
  }

  private static void readUntilLast(Readers readers, Direction direction) {
    int previous = 0;
    while (previous < STATES) {
      int state = stateOf(readAll(readers, direction));
      assertThat(state).isGreaterThanOrEqualTo(previous);
      previous = state;
    }
  }

  private static Map<Bytes, Bytes> readAll(Readers readers, Direction direction) {
    Map<Bytes, Bytes> rows = new HashMap<>();
    try (Readers.Reader reader = readers.open(() -> false)) {
      reader
          .rows(NumberedStates.KEYS, direction)
          .forEachRemaining(
              row -> rows.put(row.key(), reader.load(reader.find(row.key()).orElseThrow())));
    }
    return rows;
  }
}
