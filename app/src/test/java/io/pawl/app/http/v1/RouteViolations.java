// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.http.v1;

import io.pawl.app.http.vault.VaultApi;
import io.pawl.domain.State;
import java.util.List;

/** Violates three rules: it reads the state, uses the other API, and uses Ratis internals. */
public final class RouteViolations {
  private RouteViolations() {}

  static List<Object> leak(State tables, org.apache.ratis.server.leader.LogAppender appender) {
    return List.of(tables.revision(), VaultApi.ofUninitialized(() -> ""), appender.getCallId());
  }
}
