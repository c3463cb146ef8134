// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.jwt.state;

import io.pawl.app.features.login.state.Binding;
import io.pawl.app.features.login.state.LoginConfig;
import io.pawl.app.features.login.state.LoginMethod;
import io.pawl.app.server.state.mount.MountType;
import io.pawl.domain.wire.ByteReader;

/** The stored form of the JWT login method. */
public final class JwtSlice implements LoginMethod {
  @Override
  public MountType type() {
    return JwtBinding.METHOD;
  }

  @Override
  public Binding readBinding(ByteReader in) {
    return JwtBinding.read(in);
  }

  @Override
  public LoginConfig readConfig(ByteReader in) {
    return JwtConfig.read(in);
  }
}
