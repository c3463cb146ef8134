// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.kubernetes.state;

import io.pawl.app.features.login.state.Binding;
import io.pawl.app.features.login.state.LoginConfig;
import io.pawl.app.features.login.state.LoginMethod;
import io.pawl.app.server.state.mount.MountType;
import io.pawl.domain.wire.ByteReader;

/** The stored form of the Kubernetes login method. */
public final class KubernetesSlice implements LoginMethod {
  @Override
  public MountType type() {
    return KubernetesBinding.METHOD;
  }

  @Override
  public Binding readBinding(ByteReader in) {
    return KubernetesBinding.read(in);
  }

  @Override
  public LoginConfig readConfig(ByteReader in) {
    return KubernetesConfig.read(in);
  }
}
