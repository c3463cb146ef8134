// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Maps;
import io.pawl.domain.arbitrary.Edit;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.error.AdminError;
import io.pawl.secrets.server.AccessFixtures;
import io.pawl.secrets.server.state.TestState;
import io.pawl.secrets.server.state.access.SecretStoreExtension;
import io.pawl.secrets.server.state.restore.Restore.Phase;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a restore in progress means for the core's clients, jobs and backups. */
class RestoreTableTest {
  private final SecretStoreExtension extension = new SecretStoreExtension();
  private final TestState state = new TestState();

  RestoreTableTest() {
    state.execute(AccessFixtures.deny("app")).orThrow();
  }

  @Test
  void without_a_restore_nothing_is_held_back() {
    assertThat(extension.pausesJobs(state.view())).isFalse();
    assertThat(extension.outage(state.view())).isEmpty();
    assertThat(backup()).isEqualTo(state.rows());
  }

  @ParameterizedTest
  @EnumSource(names = {"STAGING", "STAGED", "FROZEN", "DISCARDING"})
  void an_uncommitted_restore_pauses_jobs_without_an_outage_and_is_left_out_of_backups(
      Phase phase) {
    enter(phase);

    assertThat(extension.pausesJobs(state.view())).isTrue();
    assertThat(extension.outage(state.view())).isEmpty();
    assertThat(Maps.difference(state.rows(), backup()).entriesOnlyOnLeft())
        .isNotEmpty()
        .isEqualTo(state.rows("!restore-"));
  }

  @ParameterizedTest
  @EnumSource(names = {"CLEARING", "LOADING"})
  void partly_restored_data_is_neither_served_nor_backed_up(Phase phase) {
    enter(phase);

    assertThat(extension.outage(state.view()).map(Fault::sentinel))
        .contains(AdminError.RESTORE_IN_PROGRESS);
    assertThatThrownBy(this::backup)
        .isInstanceOfSatisfying(
            Fault.class,
            fault -> assertThat(fault.sentinel()).isEqualTo(AdminError.RESTORE_IN_PROGRESS));
  }

  private void enter(Phase phase) {
    Restore restore = new Restore(1, new DekId(1), phase, 1, 0);
    Edit edit =
        new Edit(
            tx -> {
              RestoreTable.put(tx, restore);
              RestoreTable.addBatch(tx, List.of());
            });
    state.execute(edit).orThrow();
  }

  private Map<Bytes, Bytes> backup() {
    return Map.copyOf(
        Maps.filterEntries(
            state.rows(), row -> extension.belongsInBackup(row.getKey(), row.getValue())));
  }
}
