// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.oidc.service;

import io.pawl.app.features.login.state.RoleName;
import io.pawl.app.features.oidc.state.FlowId;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;

/**
 * A login that has been started. No member stores it: it travels in the {@code state} parameter.
 */
public record Flow(FlowId id, RoleName role, String redirectUri) {
  Bytes encode() {
    return id.writeTo(new ByteWriter()).string(role.value()).string(redirectUri).toBytes();
  }

  static Flow read(ByteReader in) {
    return new Flow(FlowId.read(in), new RoleName(in.string("role")), in.string("redirect_uri"));
  }
}
