// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.fuzz;

import com.google.common.collect.ImmutableSortedMap;
import io.pawl.domain.machine.Command;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.approle.state.AppRoleBinding;
import io.pawl.secrets.features.approle.state.SecretId;
import io.pawl.secrets.features.approle.state.SecretIdChange;
import io.pawl.secrets.features.jwt.state.ClaimRules;
import io.pawl.secrets.features.jwt.state.JwtBinding;
import io.pawl.secrets.features.jwt.state.JwtConfig;
import io.pawl.secrets.features.jwt.state.SigningKeys;
import io.pawl.secrets.features.kubernetes.state.KubernetesBinding;
import io.pawl.secrets.features.kubernetes.state.KubernetesConfig;
import io.pawl.secrets.features.kv.state.KvMounts;
import io.pawl.secrets.features.login.state.Binding;
import io.pawl.secrets.features.login.state.Endpoint;
import io.pawl.secrets.features.login.state.LoginChange;
import io.pawl.secrets.features.login.state.LoginConfig;
import io.pawl.secrets.features.login.state.Role;
import io.pawl.secrets.features.login.state.RoleName;
import io.pawl.secrets.features.login.state.TokenSettings;
import io.pawl.secrets.server.state.Annotations;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.mount.MountType;
import io.pawl.secrets.server.state.mount.ValueSettings;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The part of the {@link Samples} that concerns mounts, and what login methods store. */
final class MountSamples {
  private static final RoleName ROLE = new RoleName("app");
  private static final Endpoint PROVIDER = new Endpoint("https://provider.example", "");

  private MountSamples() {}

  /** Appends to a log. A mount's id is its revision, which is its position in the log. */
  static void addTo(List<Command> log) {
    Mount kv = add(log, "team/kv/", KvMounts.V1);
    log.add(
        new MountChange.Tune(
            new Mount(
                kv.path(),
                kv.id(),
                KvMounts.V2,
                new Mount.Settings("a", 1, 2, new ValueSettings(3, true, 4)))));
    log.add(new MountChange.Remove(kv.path()));
    log.add(new MountChange.Sweep(kv.id(), List.of()));

    addAppRole(log, add(log, "auth/approle/", AppRoleBinding.METHOD));

    Mount jwt = add(log, "auth/jwt/", JwtBinding.METHOD);
    for (SigningKeys keys :
        List.of(
            new SigningKeys.Static(List.of("pem")),
            new SigningKeys.Jwks(PROVIDER),
            new SigningKeys.Discovery(PROVIDER))) {
      log.add(configure(jwt, new JwtConfig(keys, "issuer", "app", List.of()), Optional.empty()));
    }
    ClaimRules.BoundClaim claim = new ClaimRules.BoundClaim("/a/b", List.of("c*"));
    log.add(
        put(
            jwt,
            new JwtBinding(new ClaimRules("sub", List.of("pawl"), "ci", true, List.of(claim)))));

    Mount kubernetes = add(log, "auth/kubernetes/", KubernetesBinding.METHOD);
    log.add(
        configure(
            kubernetes,
            new KubernetesConfig(PROVIDER, true, false),
            Optional.of(Samples.envelope(Samples.ROTATED))));
    log.add(put(kubernetes, new KubernetesBinding(List.of("*"), List.of("default"), "pawl")));
    log.add(new LoginChange.DeleteRole(kubernetes.id(), ROLE));
  }

  private static void addAppRole(List<Command> log, Mount mount) {
    Role role =
        new Role(ROLE, TokenSettings.DEFAULT, new AppRoleBinding("id", 60, 2), Annotations.NONE);
    SecretId secretId =
        new SecretId(Token.digestOf("id"), 5, 60, 2, ImmutableSortedMap.of("a", "b"), List.of());
    TokenSpec spec = role.tokenSpec(mount, role.identity(mount), "approle", secretId.metadata());

    log.add(put(mount, role.binding()));
    Stream.of(
            new SecretIdChange.Create(mount.id(), ROLE, secretId),
            new SecretIdChange.Redeem(
                secretId.digest(), Token.issue(Token.digestOf("login"), spec, Optional.empty(), 6)),
            new SecretIdChange.Destroy(mount.id(), ROLE, Token.digestOf("other")),
            new SecretIdChange.Sweep(7, List.of(new SecretId.StorageKey(1, secretId.digest()))))
        .forEach(change -> log.add(change));
  }

  static Mount add(List<Command> log, String path, MountType type) {
    log.add(new MountChange.Add(new Mount(path, 0, type, Mount.Settings.UNSET)));
    return new Mount(path, log.size(), type, Mount.Settings.UNSET);
  }

  private static Command configure(Mount mount, LoginConfig config, Optional<Bytes> secret) {
    return new LoginChange.Configure(mount.id(), config, secret);
  }

  private static Command put(Mount mount, Binding binding) {
    return new LoginChange.PutRole(
        mount.id(), new Role(ROLE, TokenSettings.DEFAULT, binding, Annotations.NONE));
  }
}
