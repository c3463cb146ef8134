// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static net.jqwik.api.Arbitraries.frequencyOf;
import static net.jqwik.api.Combinators.combine;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.pawl.domain.machine.Command;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.token.Lifetime;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenChange;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Tuple;

/** Generates changes to tokens. */
final class TokenCommands {
  private static final Lifetime UNLIMITED = new Lifetime(0, 0, 0, 0, false);

  private TokenCommands() {}

  static Arbitrary<Template<Command>> changes() {
    Arbitrary<Template<TokenChange>> renewals =
        combine(targets(), times(), Arbitraries.of(0L, 1L, 10L, 100L))
            .as(
                (target, at, increment) ->
                    model -> new TokenChange.Renew(target.resolve(model), at, increment));
    Arbitrary<Template<TokenChange>> uses =
        combine(targets(), times())
            .as((target, at) -> model -> new TokenChange.Use(target.resolve(model), at));
    Arbitrary<Template<TokenChange>> revocations =
        targets().map(target -> model -> new TokenChange.Revoke(target.resolve(model)));
    Arbitrary<Template<TokenChange>> sweeps =
        combine(times(), targets().list().ofMaxSize(4))
            .as(
                (at, targets) ->
                    model -> new TokenChange.Sweep(at, Template.resolveAll(targets, model)));
    return frequencyOf(
            Tuple.of(5, creations()),
            Tuple.of(3, renewals),
            Tuple.of(2, uses),
            Tuple.of(2, revocations),
            Tuple.of(1, sweeps))
        .map(change -> model -> change.resolve(model));
  }

  /** One generation more than a token can have. Random changes would never reach that limit. */
  static List<Template<Command>> tooManyGenerations() {
    TokenSpec spec = spec("alice", UNLIMITED, 0);
    return IntStream.rangeClosed(0, TokensModel.MAX_DEPTH)
        .mapToObj(
            depth -> {
              Optional<Bytes> parent =
                  depth == 0 ? Optional.empty() : Optional.of(digest(99 + depth));
              return creation(digest(100 + depth), spec, parent, 10);
            })
        .map(change -> Template.<Command>constant(change))
        .toList();
  }

  /**
   * Readings of skewed clocks, which come in any order. They fall on both sides of the tokens'
   * expiries, and of the minute that a token outlives its last use.
   */
  static Arbitrary<Long> times() {
    return frequencyOf(
        Tuple.of(8, Arbitraries.of(10L, 20L, 29L, 30L, 40L)),
        Tuple.of(1, Arbitraries.of(60_009L, 60_010L, 60_040L)));
  }

  /** Mostly the digest of a stored token. */
  static Arbitrary<Template<Bytes>> targets() {
    Arbitrary<Template<Bytes>> stored =
        Arbitraries.of(0, 1, 2, 3, 4, 5, 6, 7)
            .map(
                index ->
                    model -> {
                      List<Bytes> digests = model.tokens.digests();
                      return digests.isEmpty() ? digest(0) : digests.get(index % digests.size());
                    });
    return frequencyOf(Tuple.of(8, stored), Tuple.of(1, digests().map(Template::constant)));
  }

  private static Arbitrary<Template<TokenChange>> creations() {
    Arbitrary<Lifetime> lifetimes =
        Arbitraries.of(
            UNLIMITED,
            new Lifetime(20, 20, 0, 0, false),
            new Lifetime(20, 30, 0, 0, true),
            new Lifetime(10, 0, 0, 10, true),
            new Lifetime(20, 25, 25, 20, true),
            new Lifetime(100_000, 200_000, 0, 0, true));
    Arbitrary<TokenSpec> specs =
        combine(Arbitraries.of("alice", "zoë"), lifetimes, Arbitraries.of(0L, 1L, 2L))
            .as(TokenCommands::spec);
    return combine(digests(), specs, targets().optional(0.6), times())
        .as(
            (digest, spec, parent, now) ->
                model -> creation(digest, spec, parent.map(it -> it.resolve(model)), now));
  }

  private static TokenChange creation(
      Bytes digest, TokenSpec spec, Optional<Bytes> parent, long now) {
    long ttl = spec.lifetime().ttl();
    return new TokenChange.Create(
        new Token(digest, spec, parent, now, ttl == 0 ? Long.MAX_VALUE : now + ttl, 0));
  }

  private static TokenSpec spec(String principal, Lifetime lifetime, long maxUses) {
    return new TokenSpec(
        new Identity(principal, ImmutableSortedSet.of(PolicyName.DEFAULT)),
        lifetime,
        maxUses,
        "token",
        ImmutableSortedMap.of("team", principal),
        Optional.empty());
  }

  private static Arbitrary<Bytes> digests() {
    return Arbitraries.of(0, 1, 2, 3, 4, 5, 0x80, 0xff).map(TokenCommands::digest);
  }

  private static Bytes digest(int octet) {
    return Bytes.ofHex("%02x".formatted(octet).repeat(32));
  }
}
