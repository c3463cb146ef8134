// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state;

import static io.pawl.domain.arbitrary.Limit.NO_LIMIT;
import static io.pawl.domain.arbitrary.Limit.bytes;
import static io.pawl.domain.arbitrary.Limit.text;
import static io.pawl.secrets.server.AccessFixtures.policies;
import static java.util.Collections.nCopies;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import io.pawl.domain.arbitrary.KeyFixtures;
import io.pawl.domain.arbitrary.Limit;
import io.pawl.domain.arbitrary.UnencryptedEnvelope;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.approle.state.AppRoleBinding;
import io.pawl.secrets.features.approle.state.SecretId;
import io.pawl.secrets.features.approle.state.SecretIdChange;
import io.pawl.secrets.features.groups.state.Group;
import io.pawl.secrets.features.jwt.state.ClaimMapping;
import io.pawl.secrets.features.jwt.state.ClaimRules;
import io.pawl.secrets.features.jwt.state.JwtBinding;
import io.pawl.secrets.features.jwt.state.JwtConfig;
import io.pawl.secrets.features.jwt.state.SigningKeys;
import io.pawl.secrets.features.kubernetes.state.KubernetesBinding;
import io.pawl.secrets.features.kv.state.ValueMetadata;
import io.pawl.secrets.features.login.state.LoginChange;
import io.pawl.secrets.features.login.state.Role;
import io.pawl.secrets.features.login.state.RoleName;
import io.pawl.secrets.features.login.state.TokenSettings;
import io.pawl.secrets.features.oidc.state.FlowChange;
import io.pawl.secrets.features.oidc.state.FlowId;
import io.pawl.secrets.features.oidc.state.OidcBinding;
import io.pawl.secrets.features.transit.state.KeyMaterial;
import io.pawl.secrets.features.transit.state.TransitChange;
import io.pawl.secrets.features.transit.state.TransitName;
import io.pawl.secrets.server.state.Annotations;
import io.pawl.secrets.server.state.mount.ValueSettings;
import io.pawl.secrets.server.state.policy.Memberships;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.token.Lifetime;
import io.pawl.secrets.server.state.token.Token;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The limits that constructors enforce. Decoders call them too, so a release that changed one would
 * disagree with the others about which entries are valid.
 */
class LimitsTest {
  private static final Bytes DIGEST = Token.digestOf("");
  private static final SortedMap<String, String> NO_LABELS = ImmutableSortedMap.of();
  private static final long LATEST_TIME = Long.MAX_VALUE / 2 - 1;
  private static final long HOUR = 3_600_000;

  static Stream<Limit> digests() {
    return Stream.of(
        new Limit("secret ID", 32, 32, n -> new SecretId(bytes(n), 0, 0, 0, NO_LABELS, List.of())),
        new Limit("storage key", 32, 32, n -> new SecretId.StorageKey(0, bytes(n))),
        new Limit(
            "destruction",
            32,
            32,
            n -> new SecretIdChange.Destroy(0, LoginFixtures.WEB, bytes(n))));
  }

  static Stream<Limit> logins() {
    return Stream.of(
        new Limit("role name", 1, 128, n -> new RoleName(text(n))),
        new Limit(
            "policies of a role", 0, 63, n -> new TokenSettings(policies(n), false, 0, 0, 0, 0, 0)),
        new Limit("token TTL", 0, 9, n -> new TokenSettings(policies(0), false, n, 9, 0, 0, 0)),
        new Limit(
            "token uses", 0, NO_LIMIT, n -> new TokenSettings(policies(0), false, 0, 0, 0, 0, n)),
        new Limit("role ID", 1, 256, n -> new AppRoleBinding(text(n), 0, 0)),
        new Limit(
            "TTL of a role's secret IDs", 0, Lifetime.LONGEST, n -> new AppRoleBinding("a", n, 0)),
        new Limit("uses of a role's secret IDs", 0, NO_LIMIT, n -> new AppRoleBinding("a", 0, n)),
        new Limit(
            "secret ID creation",
            0,
            LATEST_TIME,
            n -> new SecretId(DIGEST, n, 0, 0, NO_LABELS, List.of())),
        new Limit(
            "secret ID TTL",
            0,
            Lifetime.LONGEST,
            n -> new SecretId(DIGEST, 0, n, 0, NO_LABELS, List.of())),
        new Limit(
            "secret ID uses",
            0,
            NO_LIMIT,
            n -> new SecretId(DIGEST, 0, 0, n, NO_LABELS, List.of())),
        new Limit(
            "secret ID metadata",
            0,
            1017,
            n -> new SecretId(DIGEST, 0, 0, 0, ImmutableSortedMap.of("k", text(n)), List.of())),
        new Limit(
            "swept secret IDs",
            0,
            500,
            n -> new SecretIdChange.Sweep(0, nCopies((int) n, new SecretId.StorageKey(0, DIGEST)))),
        new Limit(
            "user claim",
            1,
            NO_LIMIT,
            n -> new JwtBinding(new ClaimRules(text(n), List.of(), "a", false, List.of()))),
        new Limit(
            "configuration",
            0,
            (64 << 10) - 7,
            n ->
                new LoginChange.Configure(
                    0,
                    new JwtConfig(new SigningKeys.Static(List.of()), text(n), "", List.of()),
                    Optional.empty())),
        new Limit(
            "binding",
            0,
            (64 << 10) - 12,
            n ->
                new LoginChange.PutRole(
                    0,
                    new Role(
                        LoginFixtures.WEB,
                        TokenSettings.DEFAULT,
                        new KubernetesBinding(List.of("a"), List.of("a"), text(n)),
                        Annotations.NONE))));
  }

  static Stream<Limit> signOn() {
    return Stream.of(
        new Limit(
            "group name",
            1,
            256,
            n -> new Group("1", text(n), policies(0), NO_LABELS, Optional.empty())),
        new Limit(
            "policies of a group",
            0,
            32,
            n -> new Group("1", "a", policies(n), NO_LABELS, Optional.empty())),
        new Limit(
            "group metadata",
            0,
            2044,
            n ->
                new Group(
                    "1", "a", policies(0), ImmutableSortedMap.of("k", text(n)), Optional.empty())),
        new Limit("alias name", 1, 256, n -> SignOnFixtures.alias("1", text(n), 0)),
        new Limit(
            "groups of a token",
            0,
            64,
            n ->
                new Memberships(
                    0,
                    ImmutableSortedSet.copyOf(
                        Iterables.transform(policies(n), PolicyName::value)))),
        new Limit("redirect URI", 1, 500, n -> oidcBinding(List.of("https://" + text(n)), "a")),
        new Limit(
            "redirect URIs", 1, NO_LIMIT, n -> oidcBinding(nCopies((int) n, "https://a"), "a")),
        new Limit("scope", 1, NO_LIMIT, n -> oidcBinding(List.of("https://a"), text(n))),
        new Limit("flow expiry", 0, NO_LIMIT, SignOnFixtures::flow),
        new Limit("flow ID", 16, 16, n -> new FlowId(0, bytes(n))),
        new Limit(
            "swept flows",
            0,
            500,
            n -> new FlowChange.Sweep(nCopies((int) n, SignOnFixtures.flow(0)))));
  }

  static Stream<Limit> engines() {
    return Stream.of(
        new Limit("retained versions", 0, 100, n -> new ValueSettings(n, false, 0)),
        new Limit("deletion delay", 0, Lifetime.LONGEST, n -> new ValueSettings(0, false, n)),
        new Limit(
            "updated versions",
            0,
            100,
            n -> new ValueSettings.Update(Optional.of(n), Optional.empty(), Optional.empty())),
        new Limit("metadata bytes", 1, 8191, n -> metadata(Map.of("k", text(n)))),
        new Limit(
            "metadata keys",
            0,
            64,
            n ->
                metadata(
                    Maps.toMap(Iterables.transform(policies(n), PolicyName::value), key -> "v"))),
        new Limit("key name", 1, 128, n -> new TransitName(0, text(n))),
        new Limit(
            "key material",
            32,
            32,
            n ->
                new KeyMaterial(
                    KeyFixtures.RAFT, 0, UnencryptedEnvelope.of(KeyFixtures.STORAGE, bytes(n)))),
        new Limit(
            "key creation",
            0,
            NO_LIMIT,
            n ->
                new KeyMaterial(
                    KeyFixtures.RAFT, n, UnencryptedEnvelope.of(KeyFixtures.STORAGE, bytes(32)))),
        new Limit(
            "automatic rotation",
            HOUR,
            NO_LIMIT,
            n ->
                new TransitChange.Create(
                    TransitFixtures.KEY, n, TransitFixtures.material(1, KeyFixtures.STORAGE))));
  }

  @ParameterizedTest
  @MethodSource({"digests", "logins", "signOn", "engines"})
  void exactly_the_values_within_a_limit_are_accepted(Limit limit) {
    limit.check();
  }

  private static OidcBinding oidcBinding(List<String> redirectUris, String scope) {
    return new OidcBinding(SignOnFixtures.RULES, ClaimMapping.NONE, redirectUris, List.of(scope));
  }

  private static ValueMetadata.Update metadata(Map<String, String> custom) {
    return new ValueMetadata.Update(
        false,
        new ValueSettings.Update(Optional.empty(), Optional.empty(), Optional.empty()),
        Optional.of(ImmutableSortedMap.copyOf(custom)));
  }
}
