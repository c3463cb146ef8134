// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.v1;

import io.pawl.domain.machine.State;
import io.pawl.secrets.plugin.harness.UninitializedNode;
import io.pawl.secrets.server.http.vault.VaultApi;
import io.pawl.secrets.server.service.cluster.StandbyService;
import java.util.List;

/**
 * Violates six rules: it reads the state, and uses the other API, Ratis, Tink, Nimbus and the AWS
 * SDK.
 */
public final class RouteViolations {
  private RouteViolations() {}

  static List<Object> leak(State state, org.apache.ratis.server.leader.LogAppender appender) {
    return List.of(
        state.revision(),
        VaultApi.ofStandby(new StandbyService(new UninitializedNode())),
        appender.getCallId(),
        com.google.crypto.tink.Version.class,
        com.nimbusds.jwt.SignedJWT.class,
        software.amazon.awssdk.regions.Region.class);
  }
}
