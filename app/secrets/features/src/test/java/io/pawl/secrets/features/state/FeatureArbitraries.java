// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state;

import com.google.common.collect.ImmutableSortedMap;
import io.pawl.domain.arbitrary.DomainArbitraries;
import io.pawl.domain.arbitrary.UnencryptedEnvelope;
import io.pawl.domain.machine.Command;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.jwt.state.JwtBinding;
import io.pawl.secrets.features.kv.state.KvMounts;
import io.pawl.secrets.features.kv.state.MarkKind;
import io.pawl.secrets.features.kv.state.ValueChange;
import io.pawl.secrets.features.kv.state.ValueChange.Condition;
import io.pawl.secrets.features.kv.state.ValueChange.Delete;
import io.pawl.secrets.features.kv.state.ValueChange.Mark;
import io.pawl.secrets.features.kv.state.ValueChange.Put;
import io.pawl.secrets.features.kv.state.ValueChange.Reencrypt;
import io.pawl.secrets.features.kv.state.ValueChange.Undo;
import io.pawl.secrets.features.kv.state.ValueMetadata;
import io.pawl.secrets.features.kv.state.ValueName;
import io.pawl.secrets.features.kv.state.Write;
import io.pawl.secrets.server.state.Annotations;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.mount.ValueSettings;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.PathPattern;
import io.pawl.secrets.server.state.policy.Person;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyChange;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.Rule;
import io.pawl.secrets.server.state.token.Lifetime;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenChange;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.domains.Domain;
import net.jqwik.api.domains.DomainContext;

/** Adds the commands of the server and its features. */
@Domain(DomainContext.Global.class)
public class FeatureArbitraries extends DomainArbitraries {
  @Provide
  @Override
  public Arbitrary<Command> commands() {
    return Arbitraries.frequencyOf(
        Tuple.of(17, super.commands()),
        Tuple.of(12, writes()),
        Tuple.of(3, tokenChanges()),
        Tuple.of(1, policyChanges()),
        Tuple.of(2, AppRoles.changes(tokenSpecs())),
        Tuple.of(1, mountChanges()),
        Tuple.of(2, ProviderLogins.changes(envelopes())),
        Tuple.of(5, envelopes().flatMap(it -> Arbitraries.of(SignOnFixtures.commands(3, it)))),
        Tuple.of(5, TransitKeys.changes(dekIds(), storageKeys())));
  }

  private static Arbitrary<Command> tokenChanges() {
    Arbitrary<Bytes> digests = choice(1L, 2L, 3L).map(FeatureArbitraries::digest);
    Arbitrary<Long> times = choice(0L, 5L, 1_802_350_870_283L);
    Arbitrary<TokenChange> creations =
        Combinators.combine(digests, tokenSpecs(), digests.optional(0.3), times)
            .as(Token::issue)
            .map(TokenChange.Create::new);
    return Arbitraries.<Command>oneOf(
        creations,
        creations,
        Combinators.combine(digests, times, choice(0L, 7L)).as(TokenChange.Renew::new),
        Combinators.combine(digests, times).as(TokenChange.Use::new),
        digests.map(TokenChange.Revoke::new),
        Combinators.combine(times, digests.list().ofMaxSize(2)).as(TokenChange.Sweep::new));
  }

  private static Arbitrary<TokenSpec> tokenSpecs() {
    return Combinators.combine(
            strings(),
            choice(Lifetime.UNLIMITED, new Lifetime(1, 2, 3, 4, true)),
            choice(0L, 2L),
            strings(),
            Arbitraries.maps(strings(), strings()).ofMaxSize(2),
            choice(new TokenSpec.Login("auth/approle/", 3, "web")).optional(0.2),
            choice(new Person("oidc-é", "auth/oidc/people", true, false)).optional(0.2),
            strings().list().ofMaxSize(2))
        .as(
            (name, lifetime, maxUses, displayName, metadata, login, person, creators) ->
                new TokenSpec(
                    new Identity(
                        name, Identity.named(name, false).policies(), Optional.empty(), person),
                    lifetime,
                    maxUses,
                    displayName,
                    new TreeMap<>(metadata),
                    login,
                    creators))
        .ignoreException(IllegalArgumentException.class);
  }

  private static Arbitrary<Command> mountChanges() {
    Mount tuned =
        KvMounts.DEFAULT.with(new Mount.Settings("é", 1, 2, new ValueSettings(3, true, 4)));
    Bytes row = Bytes.utf8("!value|").concat(new ValueName("a").toBytes());
    return Arbitraries.of(
        new MountChange.Add(new Mount("auth/a/", 0, JwtBinding.METHOD, Mount.Settings.UNSET)),
        new MountChange.Tune(tuned),
        new MountChange.Tune(tuned.with(tuned.settings().with(Annotations.NONE.with("a", "é")))),
        new MountChange.Remove(tuned.path()),
        new MountChange.Sweep(0, List.of(row)));
  }

  private static Arbitrary<Command> policyChanges() {
    Arbitrary<PolicyName> names = choice("a", "principal:~41").map(PolicyName::new);
    Arbitrary<Rule> rules =
        Combinators.combine(strings().map(PathPattern::new), Arbitraries.of(Capability.class).set())
            .as(Rule::new);
    return Arbitraries.<Command>oneOf(
            Combinators.combine(names, strings(), rules.list().ofMaxSize(2))
                .as(Policy::new)
                .map(PolicyChange.Put::new),
            names.map(PolicyChange.Delete::new))
        .ignoreException(IllegalArgumentException.class);
  }

  /** Includes an oversized string. A constructor that accepted it would break the round trip. */
  private static Arbitrary<String> strings() {
    return mostly(choice("", "a", "ü"), choice("a".repeat(1 << 16)));
  }

  private static Bytes digest(long seed) {
    return randomBytes(Token.DIGEST_LENGTH, seed);
  }

  private Arbitrary<Write> writes() {
    Arbitrary<Condition> conditions =
        Arbitraries.frequencyOf(
                Tuple.of(3, Arbitraries.just(-1L)),
                Tuple.of(1, Arbitraries.longs().between(0, 20).withoutEdgeCases()))
            .map(Condition::new);
    Arbitrary<ValueChange> puts =
        Combinators.combine(valueNames(), conditions, choice("", "text/plain"), envelopes())
            .as(Put::new);
    Arbitrary<ValueChange> deletes =
        Combinators.combine(valueNames(), conditions, choice(true, false)).as(Delete::new);
    Arbitrary<ValueChange> undos = Combinators.combine(valueNames(), conditions).as(Undo::new);
    Arbitrary<ValueChange> reencryptions =
        Combinators.combine(valueNames(), choice(1L, 2L), choice(1L, 2L, 3L), envelopes())
            .as(Reencrypt::new);
    Arbitrary<ValueChange> marks =
        Combinators.combine(valueNames(), Arbitraries.of(MarkKind.class), choice(1L, 2L))
            .as((name, kind, version) -> new Mark(name, kind, List.of(version)));
    ValueSettings.Update settings =
        new ValueSettings.Update(Optional.of(2L), Optional.of(false), Optional.of(9L));
    Arbitrary<ValueChange> configurations =
        Combinators.combine(valueNames(), choice(true, false))
            .as(
                (name, isPatch) ->
                    new ValueChange.Configure(
                        name,
                        ValueChange.Permitted.BOTH,
                        new ValueMetadata.Update(
                            isPatch, settings, Optional.of(ImmutableSortedMap.of("k", "v")))));
    Arbitrary<List<ValueChange>> batches =
        Arbitraries.oneOf(puts, puts, deletes, marks, reencryptions, configurations)
            .list()
            .uniqueElements(ValueChange::name)
            .ofMinSize(1)
            .ofMaxSize(3);
    return Combinators.combine(
            choice(0L, 1_802_350_870_283L, -1L),
            Arbitraries.frequencyOf(Tuple.of(1, undos.map(List::of)), Tuple.of(5, batches)))
        .as(Write::new);
  }

  /** Some names are prefixes of others, and some sort differently by bytes than by characters. */
  @Provide
  public Arbitrary<ValueName> valueNames() {
    return mostly(
            Arbitraries.of("a", "a/b", "aa", "\uffff", "\ud800\udc00"),
            Arbitraries.of("~".repeat(ValueName.MAX_LENGTH), "ÿ"))
        .map(ValueName::new);
  }

  /** Biased toward key 7, which is the active storage key in {@code TestState}. */
  private Arbitrary<DekId> storageKeys() {
    return Arbitraries.oneOf(Arbitraries.just(new DekId(7)), dekIds());
  }

  private Arbitrary<Bytes> envelopes() {
    return Combinators.combine(storageKeys(), choice(0, 1, 20), Arbitraries.longs())
        .as((key, length, seed) -> UnencryptedEnvelope.of(key, randomBytes(length, seed)));
  }
}
