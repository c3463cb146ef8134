// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state;

import com.google.common.collect.ImmutableSortedMap;
import io.pawl.domain.machine.Command;
import io.pawl.secrets.features.approle.state.AppRoleBinding;
import io.pawl.secrets.features.approle.state.SecretId;
import io.pawl.secrets.features.approle.state.SecretIdChange;
import io.pawl.secrets.features.jwt.state.JwtConfig;
import io.pawl.secrets.features.jwt.state.SigningKeys;
import io.pawl.secrets.features.login.state.LoginChange;
import io.pawl.secrets.features.login.state.Role;
import io.pawl.secrets.features.login.state.RoleName;
import io.pawl.secrets.features.login.state.TokenSettings;
import io.pawl.secrets.server.state.Annotations;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.util.List;
import java.util.Optional;

/** Commands for the AppRole mount that {@link #addMount} creates at revision 1. */
public final class LoginFixtures {
  public static final Mount MOUNT =
      new Mount("auth/approle/", 1, AppRoleBinding.METHOD, Mount.Settings.UNSET);
  public static final RoleName WEB = new RoleName("web");

  private LoginFixtures() {}

  public static Command addMount() {
    return new MountChange.Add(MOUNT);
  }

  private static Role role(String name) {
    return new Role(
        new RoleName(name),
        TokenSettings.DEFAULT,
        new AppRoleBinding("id", 0, 0),
        Annotations.NONE);
  }

  /** All these roles have the same role ID. */
  public static Command putRole(String name) {
    return new LoginChange.PutRole(MOUNT.id(), role(name));
  }

  public static Command deleteRole() {
    return new LoginChange.DeleteRole(MOUNT.id(), WEB);
  }

  public static Command configure() {
    JwtConfig config = new JwtConfig(new SigningKeys.Static(List.of("key")), "", "", List.of());
    return new LoginChange.Configure(MOUNT.id(), config, Optional.empty());
  }

  /** A secret ID of {@link #WEB} with one use, created at time 0. */
  public static Command createSecretId(String secret, long ttl) {
    SecretId secretId =
        new SecretId(Token.digestOf(secret), 0, ttl, 1, ImmutableSortedMap.of(), List.of());
    return new SecretIdChange.Create(MOUNT.id(), WEB, secretId);
  }

  public static Command redeem(String secret) {
    TokenSpec spec =
        role(WEB.value())
            .tokenSpec(MOUNT, role(WEB.value()).identity(MOUNT), "", ImmutableSortedMap.of());
    Token token = Token.issue(Token.digestOf("token"), spec, Optional.empty(), 0);
    return new SecretIdChange.Redeem(Token.digestOf(secret), token);
  }
}
