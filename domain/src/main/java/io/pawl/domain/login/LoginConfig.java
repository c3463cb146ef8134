// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.login;

import io.pawl.domain.mount.Mount;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;

/** The settings that all roles of a mount share, such as the keys of an issuer. */
public interface LoginConfig {
  Mount.Type method();

  /** Writes the fields. The caller records the method. */
  ByteWriter writeTo(ByteWriter out);

  static LoginConfig read(Mount.Type method, ByteReader in) {
    throw new IllegalArgumentException(method + " has no configuration.");
  }
}
