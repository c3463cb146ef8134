// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.TestFeatures;
import io.pawl.secrets.features.state.model.RowCheck;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.restore.Row;
import java.util.ArrayList;
import java.util.List;

/** Checks that the members agree, and that the counters of mounts and keys match their rows. */
final class TransitInvariants {
  private TransitInvariants() {}

  static void verify(InMemoryApi api) {
    assertThat(api.states().stream().map(State::digest).distinct()).hasSize(1);
    State state = api.states().get(0);
    List<Row> versions = rows(state, "!transit-version|");
    new RowCheck(TestFeatures.CATALOG).verify(state);
    assertThat(rows(state, "!transit-id|")).hasSizeLessThanOrEqualTo(versions.size());
    assertThat(sum(state, "!transit-bytes|"))
        .isEqualTo(size(versions) + size(rows(state, "!transit-key|")));
    assertThat(state.counter(Bytes.utf8("!mount-count|")))
        .isEqualTo(MountTable.all(state).stream().filter(mount -> mount.id() != 0).count());
    assertThat(rows(state, "!restore-")).isEmpty();
  }

  private static long sum(State state, String table) {
    return rows(state, table).stream().mapToLong(row -> Rows.number(row.value())).sum();
  }

  private static long size(List<Row> rows) {
    return rows.stream().mapToLong(row -> row.key().length() + row.value().length()).sum();
  }

  private static List<Row> rows(State state, String table) {
    Bytes prefix = Bytes.utf8(table);
    List<Row> rows = new ArrayList<>();
    state.scan(prefix, (key, row) -> key.startsWith(prefix) && rows.add(new Row(key, row)));
    return rows;
  }
}
