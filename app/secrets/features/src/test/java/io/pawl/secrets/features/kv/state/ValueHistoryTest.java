// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.state;

import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.pawl.domain.registry.DekId;
import io.pawl.secrets.server.state.mount.ValueSettings;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueHistoryTest {
  private static final DekId KEY = new DekId(7);
  private static final ValueMetadata METADATA = ValueHistory.empty(1).metadata();

  @Test
  void a_history_must_not_exceed_100_versions() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new ValueHistory(METADATA, nCopies(101, version(1))));
  }

  @Test
  void adding_a_version_to_a_full_history_evicts_the_oldest() {
    ValueHistory history = history(version(1));

    for (int number = 2; number <= 12; number++) {
      history = history.with(version(number), 10);
    }

    assertThat(history.versions()).hasSize(10).startsWith(version(3)).endsWith(version(12));
    assertThat(history.version(2)).isEmpty();
    assertThat(history.version(4)).contains(version(4));
  }

  /** Applies each mark, at time 9, to a live, a deleted and a destroyed version. */
  @ParameterizedTest
  @CsvSource({
    // deletedAt, destroyed, mark, then deletedAt, destroyed and whether the version is readable
    "0, false, DELETE,  9, false, false",
    "0, false, RESTORE, 0, false, true",
    "0, false, DESTROY, 0, true,  false",
    "5, false, DELETE,  5, false, false",
    "5, false, RESTORE, 0, false, true",
    "5, false, DESTROY, 5, true,  false",
    "0, true,  DELETE,  0, true,  false",
    "5, true,  RESTORE, 5, true,  false",
    "5, true,  DESTROY, 5, true,  false"
  })
  void a_deletion_can_be_undone_but_a_destruction_cannot(
      long deletedAt,
      boolean destroyed,
      MarkKind mark,
      long expectedDeletedAt,
      boolean expectedDestroyed,
      boolean readable) {
    ValueHistory history = history(version(1), version(2, deletedAt, destroyed, KEY));

    ValueHistory marked = history.marked(mark, List.of(2L, 3L), 9, ValueSettings.UNSET);

    ValueVersion expected = version(2, expectedDeletedAt, expectedDestroyed, KEY);
    assertThat(marked).isEqualTo(history(version(1), expected));
    assertThat(marked.current().orElse(null)).isEqualTo(readable ? expected : null);
  }

  @Test
  void reencrypting_changes_only_the_key_of_that_version() {
    DekId newKey = new DekId(8);

    assertThat(history(version(1), version(2)).encryptedUnder(newKey, version(1)))
        .isEqualTo(history(version(1, 0, false, newKey), version(2)));
  }

  private static ValueHistory history(ValueVersion... versions) {
    return new ValueHistory(METADATA, List.of(versions));
  }

  private static ValueVersion version(long number) {
    return version(number, 0, false, KEY);
  }

  private static ValueVersion version(long number, long deletedAt, boolean destroyed, DekId key) {
    return new ValueVersion(number, 100 + number, 1, deletedAt, 0, destroyed, key, 3, "text/plain");
  }
}
