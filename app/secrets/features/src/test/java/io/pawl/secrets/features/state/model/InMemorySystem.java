// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static io.pawl.secrets.features.TestFeatures.CATALOG;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.secrets.server.state.TestState;
import io.pawl.secrets.server.state.access.AccessSlice;
import java.util.List;

/** The state machine alone, on a sorted map. */
public final class InMemorySystem implements SystemUnderTest {
  private final TestState state;

  public InMemorySystem() {
    this(CATALOG);
  }

  public InMemorySystem(Catalog catalog) {
    state = new TestState(catalog);
  }

  public void setVersion(ClusterVersion version) {
    state.putRow(State.CLUSTER_VERSION, version.writeTo(new ByteWriter()).toBytes());
  }

  @Override
  public List<Result> apply(List<Proposal> entry) {
    return state.apply(entry);
  }

  @Override
  public ClusterId restoreFromBackup(KeyChange.Bootstrap keys, boolean keepTokens) {
    ClusterId origin = new ClusterId(1, 2);
    state.restore(keys, origin, keepTokens ? tx -> {} : AccessSlice::removeCredentials);
    return origin;
  }

  @Override
  public OrderedBytes rows() {
    return state;
  }
}
