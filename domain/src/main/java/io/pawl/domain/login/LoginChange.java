// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.login;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.value.ValueChange;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;

/** A change to the roles or the configuration of a login method. */
public sealed interface LoginChange {
  /** The limit for an encoded binding or configuration. Every login decodes them. */
  int MAX_BYTES = 64 << 10;

  long mountId();

  /** Creates or replaces a role. Existing tokens keep their policies and lifetimes. */
  record PutRole(long mountId, Role role) implements LoginChange {
    public PutRole {
      requireFits("A role", role.binding().writeTo(new ByteWriter()));
    }
  }

  /** Removes a role and its secret IDs. Its tokens stay valid, but cannot be renewed. */
  record DeleteRole(long mountId, RoleName name) implements LoginChange {}

  /**
   * Replaces the configuration, and destroys the secret of the previous one.
   *
   * @param secret the envelope for {@link LoginConfig#secretName}
   */
  record Configure(long mountId, LoginConfig config, Optional<Bytes> secret)
      implements LoginChange {
    public Configure {
      checkArgument(
          secret.isPresent() == config.secretName(mountId).isPresent()
              && secret.map(ValueChange::isEnvelope).orElse(true),
          "The secret of the configuration is missing or malformed.");
      requireFits("A configuration", config.writeTo(new ByteWriter()));
    }
  }

  private static void requireFits(String what, ByteWriter encoded) {
    checkArgument(
        encoded.toBytes().length() <= MAX_BYTES, "%s must not exceed %s bytes.", what, MAX_BYTES);
  }
}
