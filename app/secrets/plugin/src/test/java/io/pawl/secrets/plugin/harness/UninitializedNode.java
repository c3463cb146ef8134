// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.harness;

import io.pawl.core.internal.node.frontend.Initializer;
import io.pawl.core.internal.node.frontend.Standby;
import io.pawl.core.internal.node.routes.LocalNode;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.secrets.server.InMemoryMember;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.http.v1.NativeApi;
import io.pawl.secrets.server.service.cluster.InitService;
import io.pawl.secrets.server.service.cluster.PeerService;
import io.pawl.secrets.server.service.cluster.StandbyService;
import java.util.Optional;

/** A node that has no member. */
public final class UninitializedNode implements Standby {
  /** The native API of such a node. */
  public static Routes nativeRoutes() {
    Standby node = new UninitializedNode();
    Initializer initializer = InMemoryMember.unavailable(Initializer.class);
    return NativeApi.ofStandby(
        new StandbyService(node),
        new InitService(initializer),
        new PeerService(new LocalNode(node, initializer)));
  }

  @Override
  public boolean isServing() {
    return false;
  }

  @Override
  public boolean isMoving() {
    return false;
  }

  @Override
  public String kind() {
    return "secret-store";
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
