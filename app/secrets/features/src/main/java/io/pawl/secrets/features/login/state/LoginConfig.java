// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login.state;

import io.pawl.domain.wire.ByteWriter;
import io.pawl.secrets.features.kv.state.ValueName;
import io.pawl.secrets.server.state.Annotations;
import io.pawl.secrets.server.state.mount.MountType;
import java.util.Optional;

/** The settings that all roles of a mount share, such as the keys of an issuer. */
public interface LoginConfig {
  MountType method();

  default Annotations annotations() {
    return Annotations.NONE;
  }

  /** Returns a copy with these annotations, if the method stores any. */
  default LoginConfig with(Annotations annotations) {
    throw new IllegalArgumentException("This configuration has no annotations.");
  }

  /**
   * The value that holds this configuration's secret, if it has one. As a value, the secret is
   * encrypted, re-encrypted and removed with its mount like any other.
   */
  default Optional<ValueName> secretName(long mountId) {
    return Optional.empty();
  }

  /** Writes the fields. The caller records the method and the annotations. */
  ByteWriter writeTo(ByteWriter out);
}
