// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import com.google.common.collect.ImmutableSortedMap;
import io.pawl.domain.access.Token;
import io.pawl.domain.access.TokenSpec;
import io.pawl.domain.login.AppRoleBinding;
import io.pawl.domain.login.JwtConfig;
import io.pawl.domain.login.LoginChange;
import io.pawl.domain.login.Role;
import io.pawl.domain.login.RoleName;
import io.pawl.domain.login.SecretId;
import io.pawl.domain.login.SecretIdChange;
import io.pawl.domain.login.SigningKeys;
import io.pawl.domain.login.TokenSettings;
import io.pawl.domain.mount.Mount;
import java.util.List;
import java.util.Optional;

/** Commands for the AppRole mount that {@link #addMount} creates at revision 1. */
final class LoginFixtures {
  static final Mount MOUNT =
      new Mount("auth/approle/", 1, Mount.Type.APPROLE, Mount.Settings.UNSET);
  static final RoleName WEB = new RoleName("web");

  private LoginFixtures() {}

  static Command addMount() {
    return new Command.AddMount(MOUNT);
  }

  private static Role role(String name) {
    return new Role(new RoleName(name), TokenSettings.DEFAULT, new AppRoleBinding("id", 0, 0));
  }

  /** All these roles have the same role ID. */
  static Command putRole(String name) {
    return new Command.ChangeLogins(new LoginChange.PutRole(MOUNT.id(), role(name)));
  }

  static Command deleteRole() {
    return new Command.ChangeLogins(new LoginChange.DeleteRole(MOUNT.id(), WEB));
  }

  static Command configure() {
    JwtConfig config = new JwtConfig(new SigningKeys.Static(List.of("key")), "", "");
    return new Command.ChangeLogins(
        new LoginChange.Configure(MOUNT.id(), config, Optional.empty()));
  }

  /** A secret ID of {@link #WEB} with one use, created at time 0. */
  static Command createSecretId(String secret, long ttl) {
    SecretId secretId = new SecretId(Token.digestOf(secret), 0, ttl, 1, ImmutableSortedMap.of());
    return new Command.ChangeSecretIds(new SecretIdChange.Create(MOUNT.id(), WEB, secretId));
  }

  static Command redeem(String secret) {
    TokenSpec spec = role(WEB.value()).tokenSpec(MOUNT, "", ImmutableSortedMap.of());
    Token token = Token.issue(Token.digestOf("token"), spec, Optional.empty(), 0);
    return new Command.ChangeSecretIds(new SecretIdChange.Redeem(Token.digestOf(secret), token));
  }
}
