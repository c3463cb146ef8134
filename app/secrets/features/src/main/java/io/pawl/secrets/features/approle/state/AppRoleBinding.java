// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.approle.state;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Utf8;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.secrets.features.login.state.Binding;
import io.pawl.secrets.features.login.state.Role;
import io.pawl.secrets.server.state.mount.MountType;
import io.pawl.secrets.server.state.token.Lifetime;
import java.util.Optional;

/**
 * Accepts a role ID together with one of the role's secret IDs.
 *
 * <pre>
 * length u16 | role_id | secret_id_ttl_ms u64 | secret_id_uses u64
 * </pre>
 *
 * @param roleId selects the role at login, so it is unique within the mount
 * @param secretIdTtl of new secret IDs, in milliseconds, or 0 if they do not expire
 * @param secretIdUses how many logins a new secret ID serves, or 0 for any number
 */
public record AppRoleBinding(String roleId, long secretIdTtl, long secretIdUses)
    implements Binding {
  public static final MountType METHOD = MountType.loginMethod(16, "approle");

  private static final int MAX_ROLE_ID_BYTES = 256;

  public AppRoleBinding {
    checkArgument(
        !roleId.isEmpty() && Utf8.encodedLength(roleId) <= MAX_ROLE_ID_BYTES,
        "A role ID must have 1 to %s bytes.",
        MAX_ROLE_ID_BYTES);
    Lifetime.requireDurations(secretIdTtl);
    checkArgument(secretIdUses >= 0, "The number of uses must not be negative.");
  }

  public static AppRoleBinding of(Role role) {
    return (AppRoleBinding) role.binding();
  }

  static AppRoleBinding read(ByteReader in) {
    return new AppRoleBinding(
        in.string("role_id"), in.u64("secret_id_ttl_ms"), in.u64("secret_id_uses"));
  }

  @Override
  public MountType method() {
    return METHOD;
  }

  @Override
  public Optional<String> alias() {
    return Optional.of(roleId);
  }

  @Override
  public ByteWriter writeTo(ByteWriter out) {
    return out.string(roleId).u64(secretIdTtl).u64(secretIdUses);
  }

  /** Omits the role ID, which is one half of a credential. */
  @Override
  public String toString() {
    return "AppRoleBinding[secretIdTtl=%s, secretIdUses=%s]".formatted(secretIdTtl, secretIdUses);
  }
}
