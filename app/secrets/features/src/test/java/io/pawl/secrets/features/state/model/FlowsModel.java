// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static io.pawl.secrets.features.TestFeatures.CATALOG;
import static io.pawl.secrets.features.state.model.Rejection.require;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.State;
import io.pawl.secrets.features.oidc.state.FlowChange;
import io.pawl.secrets.features.oidc.state.FlowId;
import io.pawl.secrets.features.oidc.state.FlowTable;
import io.pawl.secrets.features.oidc.state.OidcRefusal;
import io.pawl.secrets.features.oidc.state.OidcSlice;
import io.pawl.secrets.features.state.model.Coverage.Scenario;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Specifies OIDC flows, each of which issues at most one token for as long as it is remembered. */
final class FlowsModel {
  private static final long GRACE_MILLIS = 60_000;

  private final TokensModel tokens;
  private final SortedSet<FlowId> completed =
      new TreeSet<>(Comparator.comparingLong(FlowId::expiresAt).thenComparing(FlowId::randomPart));

  FlowsModel(TokensModel tokens) {
    this.tokens = tokens;
  }

  void change(FlowChange change) throws Rejection {
    if (change instanceof FlowChange.Complete complete) {
      require(!completed.contains(complete.flow()), OidcRefusal.FLOW_COMPLETED);
      tokens.create(complete.token());
      completed.add(complete.flow());
    } else if (completed.removeAll(((FlowChange.Sweep) change).flows())) {
      Coverage.record(Scenario.FLOW_SWEPT);
    }
  }

  void verify(OrderedBytes rows) {
    State state = CATALOG.state(rows);
    assertThat(completed).allMatch(flow -> FlowTable.contains(state, flow));
    assertThat(Tables.countedRows(state, "!oidc", "!oidc-bytes")).hasSameSizeAs(completed);

    List<FlowId> due = completed.stream().filter(flow -> flow.expiresAt() <= 20).toList();
    assertThat(new OidcSlice().nextSweep(state, 20 + GRACE_MILLIS))
        .isEqualTo(due.isEmpty() ? Optional.empty() : Optional.of(new FlowChange.Sweep(due)));
  }
}
