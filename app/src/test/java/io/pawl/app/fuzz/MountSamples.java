// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.fuzz;

import com.google.common.collect.ImmutableSortedMap;
import io.pawl.domain.Command;
import io.pawl.domain.access.Token;
import io.pawl.domain.access.TokenSpec;
import io.pawl.domain.login.AppRoleBinding;
import io.pawl.domain.login.Binding;
import io.pawl.domain.login.Endpoint;
import io.pawl.domain.login.JwtBinding;
import io.pawl.domain.login.JwtConfig;
import io.pawl.domain.login.KubernetesBinding;
import io.pawl.domain.login.KubernetesConfig;
import io.pawl.domain.login.LoginChange;
import io.pawl.domain.login.LoginConfig;
import io.pawl.domain.login.Role;
import io.pawl.domain.login.RoleName;
import io.pawl.domain.login.SecretId;
import io.pawl.domain.login.SecretIdChange;
import io.pawl.domain.login.SigningKeys;
import io.pawl.domain.login.TokenSettings;
import io.pawl.domain.mount.Mount;
import io.pawl.domain.value.ValueSettings;
import io.pawl.domain.wire.Bytes;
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
    Mount kv = add(log, "team/kv/", Mount.Type.KV1);
    log.add(
        new Command.TuneMount(
            new Mount(
                kv.path(),
                kv.id(),
                Mount.Type.KV2,
                new Mount.Settings("a", 1, 2, new ValueSettings(3, true, 4)))));
    log.add(new Command.RemoveMount(kv.path()));
    log.add(new Command.SweepMount(kv.id(), List.of()));

    addAppRole(log, add(log, "auth/approle/", Mount.Type.APPROLE));

    Mount jwt = add(log, "auth/jwt/", Mount.Type.JWT);
    for (SigningKeys keys :
        List.of(
            new SigningKeys.Static(List.of("pem")),
            new SigningKeys.Jwks(PROVIDER),
            new SigningKeys.Discovery(PROVIDER))) {
      log.add(configure(jwt, new JwtConfig(keys, "issuer", "app"), Optional.empty()));
    }
    JwtBinding.BoundClaim claim = new JwtBinding.BoundClaim("/a/b", List.of("c*"));
    log.add(put(jwt, new JwtBinding("sub", List.of("pawl"), "ci", true, List.of(claim))));

    Mount kubernetes = add(log, "auth/kubernetes/", Mount.Type.KUBERNETES);
    log.add(
        configure(
            kubernetes,
            new KubernetesConfig(PROVIDER, true, false),
            Optional.of(Samples.envelope(Samples.ROTATED))));
    log.add(put(kubernetes, new KubernetesBinding(List.of("*"), List.of("default"), "pawl")));
    log.add(new Command.ChangeLogins(new LoginChange.DeleteRole(kubernetes.id(), ROLE)));
  }

  private static void addAppRole(List<Command> log, Mount mount) {
    Role role = new Role(ROLE, TokenSettings.DEFAULT, new AppRoleBinding("id", 60, 2));
    SecretId secretId =
        new SecretId(Token.digestOf("id"), 5, 60, 2, ImmutableSortedMap.of("a", "b"));
    TokenSpec spec = role.tokenSpec(mount, "approle", secretId.metadata());

    log.add(put(mount, role.binding()));
    Stream.of(
            new SecretIdChange.Create(mount.id(), ROLE, secretId),
            new SecretIdChange.Redeem(
                secretId.digest(), Token.issue(Token.digestOf("login"), spec, Optional.empty(), 6)),
            new SecretIdChange.Destroy(mount.id(), ROLE, Token.digestOf("other")),
            new SecretIdChange.Sweep(
                7, List.of(new SecretIdChange.StorageKey(1, secretId.digest()))))
        .forEach(change -> log.add(new Command.ChangeSecretIds(change)));
  }

  static Mount add(List<Command> log, String path, Mount.Type type) {
    log.add(new Command.AddMount(new Mount(path, 0, type, Mount.Settings.UNSET)));
    return new Mount(path, log.size(), type, Mount.Settings.UNSET);
  }

  private static Command configure(Mount mount, LoginConfig config, Optional<Bytes> secret) {
    return new Command.ChangeLogins(new LoginChange.Configure(mount.id(), config, secret));
  }

  private static Command put(Mount mount, Binding binding) {
    return new Command.ChangeLogins(
        new LoginChange.PutRole(mount.id(), new Role(ROLE, TokenSettings.DEFAULT, binding)));
  }
}
