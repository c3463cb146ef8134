// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static net.jqwik.api.Arbitraries.frequency;
import static net.jqwik.api.Arbitraries.frequencyOf;
import static net.jqwik.api.Combinators.combine;

import com.google.common.collect.ImmutableSortedMap;
import io.pawl.domain.machine.Command;
import io.pawl.domain.registry.DekId;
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
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Tuple;

/** Generates changes to roles and secret IDs, from pools so small that most logins succeed. */
final class LoginCommands {
  private static final Mount APPROLE =
      new Mount("auth/approle/", 0, AppRoleBinding.METHOD, Mount.Settings.UNSET);
  private static final Endpoint A = new Endpoint("https://a", "");
  private static final Endpoint B = new Endpoint("https://b", "ca");

  private LoginCommands() {}

  /** A command about a role of the mount. */
  private interface Action {
    Command on(Mount mount, RoleName role, Model model);
  }

  static Arbitrary<Template<Command>> changes() {
    Arbitrary<Action> actions =
        frequencyOf(
            Tuple.of(3, Arbitraries.of("a", "b").map(LoginCommands::putRole)),
            Tuple.of(1, Arbitraries.just(deleteRole())),
            Tuple.of(
                6,
                combine(digests(), Arbitraries.of(0L, 10L, 20L), Arbitraries.of(0L, 1L, 1L, 2L))
                    .as(LoginCommands::create)),
            Tuple.of(
                7,
                combine(digests(), Arbitraries.of(1, 2, 3, 4, 5, 6), Arbitraries.of(10L, 19L, 20L))
                    .as(LoginCommands::redeem)),
            Tuple.of(1, digests().map(LoginCommands::destroy)),
            Tuple.of(2, TokenCommands.times().map(LoginCommands::sweep)));
    return combine(actions, frequency(Tuple.of(4, "web"), Tuple.of(1, "api")))
        .as((action, role) -> inMount(APPROLE, role, action));
  }

  /** Changes to JWT and Kubernetes mounts. Only the latter can have a secret. */
  static Arbitrary<Template<Command>> providerChanges() {
    Arbitrary<LoginConfig> jwt =
        Arbitraries.of(
            new JwtConfig(new SigningKeys.Static(List.of("key")), "issuer", "", List.of()),
            new JwtConfig(new SigningKeys.Jwks(A), "", "web", List.of()),
            new JwtConfig(new SigningKeys.Discovery(B), "", "", List.of()));
    Arbitrary<LoginConfig> kubernetes =
        combine(Arbitraries.of(A, B), frequency(Tuple.of(3, true), Tuple.of(1, false)))
            .as((server, hasReviewer) -> new KubernetesConfig(server, hasReviewer, false));
    Arbitrary<Binding> bindings =
        Arbitraries.of(
            new JwtBinding(new ClaimRules("sub", List.of("pawl"), "", false, List.of())),
            new KubernetesBinding(List.of("app"), List.of("*"), ""));
    return frequencyOf(
        Tuple.of(1, combine(jwt, KeyCommands.keyIds()).as(LoginCommands::configure)),
        Tuple.of(3, combine(kubernetes, KeyCommands.keyIds()).as(LoginCommands::configure)),
        Tuple.of(1, combine(Arbitraries.of("web", "api"), bindings).as(LoginCommands::bind)));
  }

  private static Mount mount(MountType method) {
    return new Mount("auth/method-" + method.code() + "/", 0, method, Mount.Settings.UNSET);
  }

  /** Adds the mount instead, if it is missing. */
  private static Template<Command> inMount(Mount wanted, String role, Action action) {
    return model ->
        model
            .mounts
            .get(wanted.path())
            .map(mount -> action.on(mount, new RoleName(role), model))
            .orElse(new MountChange.Add(wanted));
  }

  static Template<Command> bind(String role, Binding binding) {
    Action put =
        (mount, name, model) ->
            new LoginChange.PutRole(
                mount.id(), new Role(name, TokenSettings.DEFAULT, binding, Annotations.NONE));
    return inMount(mount(binding.method()), role, put);
  }

  static Template<Command> configure(LoginConfig config, Template<DekId> key) {
    Action configure =
        (mount, name, model) -> {
          Optional<Bytes> secret =
              config
                  .secretName(mount.id())
                  .map(secretName -> FakeEnvelope.of(key.resolve(model), model.revision(), 1));
          return new LoginChange.Configure(mount.id(), config, secret);
        };
    return inMount(mount(config.method()), "web", configure);
  }

  private static Role role(RoleName name, String roleId) {
    return new Role(
        name, TokenSettings.DEFAULT, new AppRoleBinding(roleId, 0, 0), Annotations.NONE);
  }

  private static Action putRole(String roleId) {
    return (mount, name, model) -> new LoginChange.PutRole(mount.id(), role(name, roleId));
  }

  private static Action deleteRole() {
    return (mount, name, model) -> new LoginChange.DeleteRole(mount.id(), name);
  }

  /** Usually creates the role first, if it is missing. */
  private static Action create(Bytes digest, long ttl, long uses) {
    SecretId secretId =
        new SecretId(digest, 10, ttl, uses, ImmutableSortedMap.of("k", "v"), List.of());
    return (mount, name, model) ->
        model.logins.hasRole(mount.id(), name) || uses == 2
            ? new SecretIdChange.Create(mount.id(), name, secretId)
            : putRole("a").on(mount, name, model);
  }

  /** Tokens collide too, so that a refused token must leave the secret ID unspent. */
  private static Action redeem(Bytes digest, int serial, long now) {
    return (mount, name, model) -> {
      TokenSpec spec =
          role(name, "a")
              .tokenSpec(
                  mount, role(name, "a").identity(mount), "approle", ImmutableSortedMap.of());
      Token token = Token.issue(Token.digestOf("token " + serial), spec, Optional.empty(), now);
      return new SecretIdChange.Redeem(digest, token);
    };
  }

  private static Action destroy(Bytes digest) {
    return (mount, name, model) -> new SecretIdChange.Destroy(mount.id(), name, digest);
  }

  /** Names the valid secret IDs too, which must survive. */
  private static Action sweep(long at) {
    return (mount, name, model) -> new SecretIdChange.Sweep(at, model.logins.keys());
  }

  private static Arbitrary<Bytes> digests() {
    return Arbitraries.of("x", "y").map(Token::digestOf);
  }
}
