// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.pawl.domain.machine.Command;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.approle.state.AppRoleBinding;
import io.pawl.secrets.features.approle.state.SecretId;
import io.pawl.secrets.features.approle.state.SecretIdChange;
import io.pawl.secrets.features.login.state.LoginChange;
import io.pawl.secrets.features.login.state.Role;
import io.pawl.secrets.features.login.state.RoleName;
import io.pawl.secrets.features.login.state.TokenSettings;
import io.pawl.secrets.server.state.Annotations;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;

/** Generates the commands for AppRole roles and their secret IDs. */
final class AppRoles {
  private static final long MOUNT_ID = 3;
  private static final RoleName WEB = new RoleName("web");
  private static final Bytes DIGEST = Token.digestOf("secret");

  private AppRoles() {}

  static Arbitrary<Command> changes(Arbitrary<TokenSpec> specs) {
    TokenSettings tokens =
        new TokenSettings(ImmutableSortedSet.of(new PolicyName("a")), true, 1, 2, 3, 4, 5);
    SecretId secretId = new SecretId(DIGEST, 1, 2, 3, ImmutableSortedMap.of("a", "ü"), List.of());
    Arbitrary<Token> logins =
        specs
            .filter(spec -> spec.login().isPresent())
            .map(spec -> Token.issue(Token.digestOf("token"), spec, Optional.empty(), 1));
    return Arbitraries.oneOf(
        Arbitraries.<LoginChange>of(
            new LoginChange.PutRole(
                MOUNT_ID, new Role(WEB, tokens, new AppRoleBinding("ü", 6, 7), Annotations.NONE)),
            new LoginChange.PutRole(
                MOUNT_ID,
                new Role(
                    WEB, tokens, new AppRoleBinding("a", 0, 0), Annotations.NONE.with("a", "ü"))),
            new LoginChange.DeleteRole(MOUNT_ID, WEB)),
        Arbitraries.<SecretIdChange>of(
            new SecretIdChange.Create(MOUNT_ID, WEB, secretId),
            new SecretIdChange.Destroy(MOUNT_ID, WEB, DIGEST),
            new SecretIdChange.Sweep(5, List.of(new SecretId.StorageKey(2, DIGEST)))),
        logins.map(token -> new SecretIdChange.Redeem(DIGEST, token)));
  }
}
