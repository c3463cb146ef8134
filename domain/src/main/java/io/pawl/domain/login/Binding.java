// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.login;

import io.pawl.domain.mount.Mount;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;

/** The part of a role that is specific to its login method: which credentials it accepts. */
public sealed interface Binding permits AppRoleBinding, JwtBinding, KubernetesBinding {
  Mount.Type method();

  /** Writes the fields. The caller records the method. */
  ByteWriter writeTo(ByteWriter out);

  static Binding read(Mount.Type method, ByteReader in) {
    return switch (method) {
      case APPROLE -> AppRoleBinding.read(in);
      case JWT -> JwtBinding.read(in);
      case KUBERNETES -> KubernetesBinding.read(in);
      default -> throw new IllegalArgumentException(method + " has no roles.");
    };
  }
}
