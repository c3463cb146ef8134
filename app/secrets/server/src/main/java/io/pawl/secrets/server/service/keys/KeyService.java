// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.keys;

import io.pawl.core.internal.replica.keys.KeyLifecycle;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.policy.Permission;

/** Authorizes and audits the listing of the cluster's keys. */
public record KeyService(KeyLifecycle keys) {
  public Operation<KeyLifecycle.Listing> list() {
    return Operation.read(
        "key.list",
        Permission.AUTHENTICATED,
        context -> context.blocking(() -> keys.list(context.state())));
  }
}
