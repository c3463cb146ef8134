// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.pawl.domain.machine.Command;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.groups.state.Group;
import io.pawl.secrets.features.groups.state.GroupChange;
import io.pawl.secrets.features.jwt.state.ClaimMapping;
import io.pawl.secrets.features.jwt.state.ClaimRules;
import io.pawl.secrets.features.jwt.state.JwtBinding;
import io.pawl.secrets.features.jwt.state.JwtConfig;
import io.pawl.secrets.features.jwt.state.SigningKeys;
import io.pawl.secrets.features.login.state.Binding;
import io.pawl.secrets.features.login.state.Endpoint;
import io.pawl.secrets.features.login.state.LoginChange;
import io.pawl.secrets.features.login.state.LoginConfig;
import io.pawl.secrets.features.login.state.Role;
import io.pawl.secrets.features.login.state.RoleName;
import io.pawl.secrets.features.login.state.TokenSettings;
import io.pawl.secrets.features.oidc.state.FlowChange;
import io.pawl.secrets.features.oidc.state.FlowId;
import io.pawl.secrets.features.oidc.state.OidcBinding;
import io.pawl.secrets.features.oidc.state.OidcConfig;
import io.pawl.secrets.server.state.Annotations;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.Memberships;
import io.pawl.secrets.server.state.policy.Person;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.token.Lifetime;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenChange;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Groups, OIDC flows, and the other parts of logins that need cluster version 2. */
public final class SignOnFixtures {
  public static final Mount MOUNT =
      new Mount("auth/oidc/", 0, OidcBinding.METHOD, Mount.Settings.UNSET);

  static final ClaimRules RULES = new ClaimRules("sub", List.of("pawl"), "", false, List.of());
  private static final ClaimMapping MAPPING =
      new ClaimMapping("groups", ImmutableSortedMap.of("email", "mail", "name", "user"));
  private static final List<String> REDIRECT_URIS = List.of("https://a/callback");
  private static final SigningKeys KEYS = new SigningKeys.Discovery(new Endpoint("https://a", ""));
  private static final JwtConfig WITH_ALGORITHMS =
      new JwtConfig(KEYS, "", "web", List.of("ES256", "RS256"));

  public static final ImmutableList<Binding> BINDINGS =
      ImmutableList.of(
          new JwtBinding(RULES, MAPPING, List.of()),
          new JwtBinding(RULES, ClaimMapping.NONE, REDIRECT_URIS),
          new OidcBinding(RULES, MAPPING, REDIRECT_URIS, List.of("profile")));
  public static final ImmutableList<LoginConfig> CONFIGS =
      ImmutableList.of(
          WITH_ALGORITHMS,
          new OidcConfig(WITH_ALGORITHMS, "pawl"),
          new OidcConfig(new JwtConfig(KEYS, "", "", List.of()), "pawl"));

  private SignOnFixtures() {}

  /**
   * Every such command and encoding. In this order, a cluster at version 2 accepts them all.
   *
   * @param mountId the revision that the first command will get
   */
  public static List<Command> commands(long mountId, Bytes envelope) {
    List<Command> commands = new ArrayList<>(List.of(new MountChange.Add(MOUNT)));
    for (Binding binding : BINDINGS) {
      RoleName name = new RoleName("role-" + commands.size());
      commands.add(
          new LoginChange.PutRole(
              mountId, new Role(name, TokenSettings.DEFAULT, binding, Annotations.NONE)));
    }
    for (LoginConfig config : CONFIGS) {
      commands.add(
          new LoginChange.Configure(
              mountId, config, config.secretName(mountId).map(name -> envelope)));
    }
    Collections.addAll(
        commands,
        put(group("1", "ops").with(alias("x", "/équipe", mountId)), group("2", "dev")),
        new GroupChange.Delete("2"),
        new GroupChange.DeleteAlias("y"),
        new TokenChange.Create(token(1, Optional.empty())),
        complete(flow(20), 2, mountId),
        new FlowChange.Sweep(List.of(flow(1), flow(2))));
    return commands;
  }

  public static Group group(String id, String name) {
    return new Group(
        id,
        name,
        ImmutableSortedSet.of(new PolicyName(name)),
        ImmutableSortedMap.of("k", "v"),
        Optional.empty());
  }

  public static Group.Alias alias(String id, String name, long mountId) {
    return new Group.Alias(id, name, MOUNT.path(), mountId);
  }

  public static Command put(Group... groups) {
    return new GroupChange.Put(List.of(groups));
  }

  public static FlowId flow(long expiresAt) {
    return new FlowId(expiresAt, Bytes.ofHex("ab".repeat(FlowId.RANDOM_LENGTH)));
  }

  public static Command complete(FlowId flow, int tokenSerial, long mountId) {
    return new FlowChange.Complete(
        flow, token(tokenSerial, Optional.of(new TokenSpec.Login(MOUNT.path(), mountId, "web"))));
  }

  /** A token with groups. Without a login, it is like one that a member of those groups created. */
  public static Token token(int serial, Optional<TokenSpec.Login> login) {
    Memberships groups = new Memberships(3, ImmutableSortedSet.of("a", "b"));
    Identity identity = new Identity("dana", ImmutableSortedSet.of(), Optional.of(groups));
    TokenSpec spec =
        new TokenSpec(identity, Lifetime.UNLIMITED, 0, "", ImmutableSortedMap.of(), login);
    return Token.issue(Token.digestOf("member " + serial), spec, Optional.empty(), 10);
  }

  /** Stores the token of a person's login. The state machine accepts any mount as its method. */
  public static Command loginOfPerson(Mount method) {
    TokenSpec.Login role = new TokenSpec.Login(method.path(), method.id(), "people");
    Person dana =
        new Person("dana", role.principal(), /* hasOwnRules= */ true, /* mayOperate= */ false);
    Identity identity =
        new Identity(
            Person.principal(method.path(), "1"),
            ImmutableSortedSet.of(),
            Optional.empty(),
            Optional.of(dana));
    TokenSpec spec =
        new TokenSpec(
            identity, Lifetime.UNLIMITED, 0, "", ImmutableSortedMap.of(), Optional.of(role));
    return new TokenChange.Create(Token.issue(Token.digestOf("dana"), spec, Optional.empty(), 10));
  }
}
