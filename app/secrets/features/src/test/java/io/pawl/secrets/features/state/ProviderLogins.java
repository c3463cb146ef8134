// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state;

import io.pawl.domain.machine.Command;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.jwt.state.ClaimRules;
import io.pawl.secrets.features.jwt.state.ClaimRules.BoundClaim;
import io.pawl.secrets.features.jwt.state.JwtBinding;
import io.pawl.secrets.features.jwt.state.JwtConfig;
import io.pawl.secrets.features.jwt.state.SigningKeys;
import io.pawl.secrets.features.kubernetes.state.KubernetesBinding;
import io.pawl.secrets.features.kubernetes.state.KubernetesConfig;
import io.pawl.secrets.features.login.state.Binding;
import io.pawl.secrets.features.login.state.Endpoint;
import io.pawl.secrets.features.login.state.LoginChange;
import io.pawl.secrets.features.login.state.LoginConfig;
import io.pawl.secrets.features.login.state.Role;
import io.pawl.secrets.features.login.state.RoleName;
import io.pawl.secrets.features.login.state.TokenSettings;
import io.pawl.secrets.server.state.Annotations;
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
            new JwtConfig(new SigningKeys.Static(List.of("a", "b")), "issuer", "", List.of()),
            new JwtConfig(new SigningKeys.Jwks(A), "", "role", List.of()),
            new JwtConfig(new SigningKeys.Discovery(B), "", "", List.of()),
            new KubernetesConfig(A, /* hasReviewer= */ true, /* ignoresLocalPod= */ false),
            new KubernetesConfig(B, /* hasReviewer= */ true, /* ignoresLocalPod= */ true),
            new KubernetesConfig(B, /* hasReviewer= */ false, /* ignoresLocalPod= */ true));
    Arbitrary<Binding> bindings =
        Arbitraries.of(
            new JwtBinding(new ClaimRules("sub", List.of("a", "b"), "", false, List.of())),
            new JwtBinding(
                new ClaimRules(
                    "/a", List.of(), "s", true, List.of(new BoundClaim("c", List.of("*", "d"))))),
            new KubernetesBinding(List.of("a", "b"), List.of("*"), "audience"));
    return Arbitraries.<Command>oneOf(
        Combinators.combine(configs, envelopes)
            .as(
                (config, envelope) ->
                    new LoginChange.Configure(
                        MOUNT_ID, config, config.secretName(MOUNT_ID).map(name -> envelope))),
        bindings.map(
            binding ->
                new LoginChange.PutRole(
                    MOUNT_ID,
                    new Role(
                        new RoleName("role"), TokenSettings.DEFAULT, binding, Annotations.NONE))));
  }
}
