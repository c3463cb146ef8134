// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.arbitrary;

import io.pawl.domain.Command;
import io.pawl.domain.login.Binding;
import io.pawl.domain.login.Endpoint;
import io.pawl.domain.login.JwtBinding;
import io.pawl.domain.login.JwtBinding.BoundClaim;
import io.pawl.domain.login.JwtConfig;
import io.pawl.domain.login.KubernetesBinding;
import io.pawl.domain.login.KubernetesConfig;
import io.pawl.domain.login.LoginChange;
import io.pawl.domain.login.LoginConfig;
import io.pawl.domain.login.Role;
import io.pawl.domain.login.RoleName;
import io.pawl.domain.login.SigningKeys;
import io.pawl.domain.login.TokenSettings;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/** Generates the commands that set up JWT and Kubernetes logins. */
final class ProviderLogins {
  private static final long MOUNT_ID = 7;
  private static final Endpoint A = new Endpoint("https://a/keys", "");
  private static final Endpoint B = new Endpoint("https://b", "ca");

  private ProviderLogins() {}

  static Arbitrary<Command> changes(Arbitrary<Bytes> envelopes) {
    Arbitrary<LoginConfig> configs =
        Arbitraries.of(
            new JwtConfig(new SigningKeys.Static(List.of("a", "b")), "issuer", ""),
            new JwtConfig(new SigningKeys.Jwks(A), "", "role"),
            new JwtConfig(new SigningKeys.Discovery(B), "", ""),
            new KubernetesConfig(A, /* hasReviewer= */ true, /* ignoresLocalPod= */ false),
            new KubernetesConfig(B, /* hasReviewer= */ true, /* ignoresLocalPod= */ true),
            new KubernetesConfig(B, /* hasReviewer= */ false, /* ignoresLocalPod= */ true));
    Arbitrary<Binding> bindings =
        Arbitraries.of(
            new JwtBinding("sub", List.of("a", "b"), "", false, List.of()),
            new JwtBinding(
                "/a", List.of(), "s", true, List.of(new BoundClaim("c", List.of("*", "d")))),
            new KubernetesBinding(List.of("a", "b"), List.of("*"), "audience"));
    return Arbitraries.<LoginChange>oneOf(
            Combinators.combine(configs, envelopes)
                .as(
                    (config, envelope) ->
                        new LoginChange.Configure(
                            MOUNT_ID, config, config.secretName(MOUNT_ID).map(name -> envelope))),
            bindings.map(
                binding ->
                    new LoginChange.PutRole(
                        MOUNT_ID, new Role(new RoleName("role"), TokenSettings.DEFAULT, binding))))
        .map(Command.ChangeLogins::new);
  }
}
