// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.oidc.service;

import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.login.state.RoleName;
import io.pawl.secrets.features.oidc.state.FlowId;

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
