// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.harness;

import io.pawl.core.internal.node.frontend.Standby;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import java.util.Optional;

/** A node that has no member. */
public final class UninitializedNode implements Standby {
  @Override
  public boolean isServing() {
    return false;
  }

  @Override
  public Fault refusal() {
    return new Fault(ClusterError.NOT_INITIALIZED, "");
  }

  @Override
  public Optional<StoredMember> storedMember() {
    return Optional.empty();
  }
}
