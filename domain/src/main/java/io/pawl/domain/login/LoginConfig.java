// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.login;

import io.pawl.domain.mount.Mount;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import java.util.Optional;

/** The settings that all roles of a mount share, such as the keys of an issuer. */
public sealed interface LoginConfig permits JwtConfig, KubernetesConfig {
  Mount.Type method();

  /**
   * The value that holds this configuration's secret, if it has one. As a value, the secret is
   * encrypted, re-encrypted and removed with its mount like any other.
   */
  default Optional<ValueName> secretName(long mountId) {
    return Optional.empty();
  }

  /** Writes the fields. The caller records the method. */
  ByteWriter writeTo(ByteWriter out);

  static LoginConfig read(Mount.Type method, ByteReader in) {
    return switch (method) {
      case JWT -> JwtConfig.read(in);
      case KUBERNETES -> KubernetesConfig.read(in);
      default -> throw new IllegalArgumentException(method + " has no configuration.");
    };
  }
}
