// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.arbitrary;

import com.google.common.collect.ImmutableSortedMap;
import io.pawl.domain.ClusterVersion;
import io.pawl.domain.Command;
import io.pawl.domain.Command.Bootstrap;
import io.pawl.domain.Command.Register;
import io.pawl.domain.Command.Rewrap;
import io.pawl.domain.Command.Rotate;
import io.pawl.domain.Command.Write;
import io.pawl.domain.access.Capability;
import io.pawl.domain.access.Identity;
import io.pawl.domain.access.Lifetime;
import io.pawl.domain.access.PathPattern;
import io.pawl.domain.access.Policy;
import io.pawl.domain.access.PolicyName;
import io.pawl.domain.access.Rule;
import io.pawl.domain.access.Token;
import io.pawl.domain.access.TokenChange;
import io.pawl.domain.access.TokenSpec;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.mount.Mount;
import io.pawl.domain.value.ValueChange;
import io.pawl.domain.value.ValueChange.Condition;
import io.pawl.domain.value.ValueChange.Delete;
import io.pawl.domain.value.ValueChange.Mark;
import io.pawl.domain.value.ValueChange.Put;
import io.pawl.domain.value.ValueChange.Reencrypt;
import io.pawl.domain.value.ValueChange.Undo;
import io.pawl.domain.value.ValueMetadata;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.value.ValueSettings;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.writer.Incarnation;
import io.pawl.domain.writer.LocalEpoch;
import io.pawl.domain.writer.NodeId;
import io.pawl.domain.writer.NodeSlot;
import io.pawl.domain.writer.Registration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.domains.Domain;
import net.jqwik.api.domains.DomainContext;
import net.jqwik.api.domains.DomainContextBase;

/**
 * Generates values from small pools, so that writers and values often collide: three keys, three
 * nodes per slot, adjacent epochs and a few names. Boundary values are listed explicitly and mixed
 * in at a low rate, because jqwik's own edge cases would crowd out the collisions.
 */
@Domain(DomainContext.Global.class)
public class DomainArbitraries extends DomainContextBase {
  private static final int COMMON_WEIGHT = 20;

  @Provide
  public Arbitrary<DekId> dekIds() {
    return mostly(Arbitraries.of(7L, 0x1234_5678L, 0x9abc_def0L), Arbitraries.of(1L, DekId.MAX))
        .map(DekId::new);
  }

  @Provide
  public Arbitrary<NodeSlot> nodeSlots() {
    return choice(0x0000, 0x00ff, 0x7cff, NodeSlot.MAX).map(NodeSlot::new);
  }

  /** Three nodes compete for each slot. */
  @Provide
  public Arbitrary<NodeId> nodeIds() {
    return Combinators.combine(nodeSlots(), choice(0x08b3L, 0x7fff_ffff_ffffL, 0xffff_ffff_ffffL))
        .as((slot, owner) -> new NodeId(owner << 16 | slot.value()));
  }

  @Provide
  public Arbitrary<LocalEpoch> localEpochs() {
    return mostly(
            Arbitraries.integers().between(0, 5), Arbitraries.of(0x00ff, 0x0100, LocalEpoch.MAX))
        .map(LocalEpoch::new);
  }

  @Provide
  public Arbitrary<Incarnation> incarnations() {
    return Arbitraries.oneOf(
        presentIncarnations(), presentIncarnations(), Arbitraries.just(Incarnation.ABSENT));
  }

  /** Includes pairs that differ in only one half, to catch a partial comparison. */
  private static Arbitrary<Incarnation> presentIncarnations() {
    return choice(
        new Incarnation.Present(1, 1),
        new Incarnation.Present(1, 2),
        new Incarnation.Present(2, 1),
        new Incarnation.Present(-1, Long.MIN_VALUE));
  }

  @Provide
  public Arbitrary<Registration> registrations() {
    return registrations(incarnations());
  }

  private Arbitrary<Registration> registrations(Arbitrary<Incarnation> incarnations) {
    return Combinators.combine(dekIds(), nodeIds(), localEpochs(), incarnations)
        .as(Registration::new);
  }

  /** Every kind of command, in each of its format versions. */
  @Provide
  public Arbitrary<Command> commands() {
    return Arbitraries.frequencyOf(
        Tuple.of(12, writes()),
        Tuple.of(4, registrations().map(Register::new)),
        Tuple.of(3, tokenChanges()),
        Tuple.of(1, policyChanges()),
        Tuple.of(2, AppRoles.changes(tokenSpecs())),
        Tuple.of(1, mountChanges()),
        Tuple.of(1, Arbitraries.just(new Command.Noop())),
        Tuple.of(2, ProviderLogins.changes(envelopes())),
        Tuple.of(5, TransitKeys.changes(dekIds(), storageKeys())),
        Tuple.of(1, bootstraps(Arbitraries.just(Incarnation.ABSENT), unrecorded())),
        Tuple.of(1, bootstraps(presentIncarnations(), recorded())),
        Tuple.of(1, rotations(Arbitraries.just(Incarnation.ABSENT), unrecorded())),
        Tuple.of(3, rotations(presentIncarnations(), recorded())),
        Tuple.of(1, unsupportedRotations()),
        Tuple.of(
            1,
            rotations(presentIncarnations(), recorded())
                .map(rotation -> new Command.AutoRotate(new DekId(7), rotation))),
        Tuple.of(1, wrappedKeys().map(key -> new Command.Retire(key.id()))),
        Tuple.of(
            1, Arbitraries.of(0L, 3_600_000L, Long.MAX_VALUE).map(Command.ScheduleRotation::new)),
        Tuple.of(
            1,
            Combinators.combine(
                    Arbitraries.integers().between(1, 0xffff).map(ClusterVersion::new),
                    Arbitraries.of("n1-1", "n2-2").list().ofMaxSize(3))
                .as(Command.Upgrade::new)),
        Tuple.of(
            1,
            wrappedKeys()
                .list()
                .ofMinSize(2)
                .ofMaxSize(3)
                .map(keys -> new Rewrap(new CreatedAt.Recorded(5), keys))));
  }

  private static Arbitrary<Command> tokenChanges() {
    Arbitrary<Bytes> digests = choice(1L, 2L, 3L).map(DomainArbitraries::digest);
    Arbitrary<Long> times = choice(0L, 5L, 1_802_350_870_283L);
    Arbitrary<TokenChange> creations =
        Combinators.combine(digests, tokenSpecs(), digests.optional(0.3), times)
            .as(Token::issue)
            .map(TokenChange.Create::new);
    return Arbitraries.<TokenChange>oneOf(
            creations,
            creations,
            Combinators.combine(digests, times, choice(0L, 7L)).as(TokenChange.Renew::new),
            Combinators.combine(digests, times).as(TokenChange.Use::new),
            digests.map(TokenChange.Revoke::new),
            Combinators.combine(times, digests.list().ofMaxSize(2)).as(TokenChange.Sweep::new))
        .map(Command.ChangeTokens::new);
  }

  private static Arbitrary<TokenSpec> tokenSpecs() {
    return Combinators.combine(
            strings(),
            choice(Lifetime.UNLIMITED, new Lifetime(1, 2, 3, 4, true)),
            choice(0L, 2L),
            strings(),
            Arbitraries.maps(strings(), strings()).ofMaxSize(2),
            choice(new TokenSpec.Login("auth/approle/", 3, "web")).optional(0.2))
        .as(
            (name, lifetime, maxUses, displayName, metadata, login) ->
                new TokenSpec(
                    Identity.named(name, false),
                    lifetime,
                    maxUses,
                    displayName,
                    new TreeMap<>(metadata),
                    login))
        .ignoreException(IllegalArgumentException.class);
  }

  private static Arbitrary<Command> mountChanges() {
    Mount tuned = Mount.DEFAULT.with(new Mount.Settings("é", 1, 2, new ValueSettings(3, true, 4)));
    Bytes row = Bytes.utf8("!value|").concat(new ValueName("a").toBytes());
    return Arbitraries.of(
        new Command.AddMount(new Mount("auth/a/", 0, Mount.Type.JWT, Mount.Settings.UNSET)),
        new Command.TuneMount(tuned),
        new Command.RemoveMount(tuned.path()),
        new Command.SweepMount(0, List.of(row)));
  }

  private static Arbitrary<Command> policyChanges() {
    Arbitrary<PolicyName> names = choice("a", "principal:~41").map(PolicyName::new);
    Arbitrary<Rule> rules =
        Combinators.combine(strings().map(PathPattern::new), Arbitraries.of(Capability.class).set())
            .as(Rule::new);
    return Arbitraries.<Command>oneOf(
            Combinators.combine(names, strings(), rules.list().ofMaxSize(2))
                .as(Policy::new)
                .map(Command.PutPolicy::new),
            names.map(Command.DeletePolicy::new))
        .ignoreException(IllegalArgumentException.class);
  }

  /** Includes an oversized string. A constructor that accepted it would break the round trip. */
  private static Arbitrary<String> strings() {
    return mostly(choice("", "a", "ü"), choice("a".repeat(1 << 16)));
  }

  private static Bytes digest(long seed) {
    return randomBytes(Token.DIGEST_LENGTH, seed);
  }

  private Arbitrary<Bootstrap> bootstraps(
      Arbitrary<Incarnation> incarnations, Arbitrary<CreatedAt> times) {
    return Combinators.combine(
            times,
            wrappedKeys(),
            wrappedKeys(),
            registrations(incarnations).list().ofMaxSize(3),
            Arbitraries.integers().between(1, 0xffff).map(ClusterVersion::new))
        .as(Bootstrap::new);
  }

  /** A rotation must register its proposer under the new key. */
  private Arbitrary<Rotate> rotations(
      Arbitrary<Incarnation> incarnations, Arbitrary<CreatedAt> times) {
    return Combinators.combine(
            times, Arbitraries.of(Purpose.class), wrappedDeks(), registrations(incarnations))
        .as(
            (at, purpose, wrapped, proposer) ->
                new Rotate(
                    at,
                    Rotate.Kind.ROTATE,
                    purpose,
                    new WrappedKey(proposer.dek(), wrapped),
                    proposer));
  }

  private Arbitrary<Rotate> unsupportedRotations() {
    return Combinators.combine(Arbitraries.of(Purpose.class), registrations(presentIncarnations()))
        .as(
            (purpose, proposer) ->
                new Rotate(
                    new CreatedAt.Recorded(5),
                    purpose == Purpose.RAFT
                        ? Rotate.Kind.ENABLE_RAFT_ENVELOPE
                        : Rotate.Kind.ENABLE_STORAGE_ENVELOPE,
                    purpose,
                    new WrappedKey(proposer.dek(), WrappedDek.EMPTY),
                    proposer));
  }

  private static Arbitrary<CreatedAt> unrecorded() {
    return Arbitraries.just(CreatedAt.UNRECORDED);
  }

  private static Arbitrary<CreatedAt> recorded() {
    return choice(0L, 1_802_350_870_283L, -1L).map(CreatedAt.Recorded::new);
  }

  private Arbitrary<WrappedKey> wrappedKeys() {
    return Combinators.combine(dekIds(), mostly(wrappedDeks(), Arbitraries.just(WrappedDek.EMPTY)))
        .as(WrappedKey::new);
  }

  private static Arbitrary<WrappedDek> wrappedDeks() {
    return Combinators.combine(choice(1, 60), Arbitraries.longs())
        .as((length, seed) -> new WrappedDek(randomBytes(length, seed)));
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
        Combinators.combine(valueNames(), Arbitraries.of(Mark.Kind.class), choice(1L, 2L))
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

  private static Bytes randomBytes(int length, long seed) {
    byte[] bytes = new byte[length];
    new Random(seed).nextBytes(bytes);
    return Bytes.copyOf(bytes);
  }

  @SafeVarargs
  @SuppressWarnings("varargs")
  private static <T> Arbitrary<T> choice(T... values) {
    return Arbitraries.of(values).withoutEdgeCases();
  }

  private static <T> Arbitrary<T> mostly(Arbitrary<T> common, Arbitrary<T> rare) {
    return Arbitraries.frequencyOf(Tuple.of(COMMON_WEIGHT, common), Tuple.of(1, rare))
        .withoutEdgeCases();
  }
}
