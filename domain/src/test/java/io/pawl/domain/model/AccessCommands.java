// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.model;

import static net.jqwik.api.Arbitraries.frequency;
import static net.jqwik.api.Arbitraries.frequencyOf;
import static net.jqwik.api.Combinators.combine;

import io.pawl.domain.Command;
import io.pawl.domain.Guard;
import io.pawl.domain.access.AccessChange;
import io.pawl.domain.access.Rule;
import io.pawl.domain.access.Rule.Level;
import io.pawl.domain.access.Token;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Tuple;

/** Generates changes to tokens and access rules, and the guards that those changes invalidate. */
final class AccessCommands {
  static final List<String> PRINCIPALS = List.of("alice", "zoë");

  private static final long EXPIRY = 10;

  private AccessCommands() {}

  static Arbitrary<Template<Command>> changes() {
    Arbitrary<Token> tokens =
        combine(digests(), principals(), Arbitraries.of(false, true), Arbitraries.of(0L, EXPIRY))
            .as((digest, name, operator, expiry) -> new Token(digest, name, operator, 5, expiry));
    Arbitrary<String> prefixes = Arbitraries.of("", "0/");
    Arbitrary<Rule> rules = combine(Arbitraries.of(Level.class), prefixes).as(Rule::new);
    Arbitrary<AccessChange> changes =
        frequencyOf(
            Tuple.of(
                3,
                combine(tokens, digests().list().ofMaxSize(2)).as(AccessChange.CreateToken::new)),
            Tuple.of(2, digests().map(AccessChange.RevokeToken::new)),
            Tuple.of(3, combine(principals(), rules).as(AccessChange.Allow::new)),
            Tuple.of(2, combine(principals(), prefixes).as(AccessChange.RemoveRules::new)),
            Tuple.of(1, principals().map(AccessChange.Deny::new)),
            Tuple.of(1, principals().map(AccessChange.Restore::new)));
    return changes.map(change -> Template.constant(new Command.ChangeAccess(change)));
  }

  /** One grant more than a principal can have. Random changes would never reach that limit. */
  static List<Template<Command>> tooManyGrants() {
    return IntStream.rangeClosed(0, AccessModel.MAX_RULES)
        .mapToObj(i -> new AccessChange.Allow("alice", new Rule(Level.READ, i + "/")))
        .map(allow -> Template.<Command>constant(new Command.ChangeAccess(allow)))
        .toList();
  }

  static Arbitrary<Template<Guard>> guards() {
    Arbitrary<Template<Long>> versions =
        frequency(Tuple.of(6, 0), Tuple.of(1, -1), Tuple.of(1, 1))
            .map(offset -> model -> model.access.rulesVersion() + offset);
    Arbitrary<Template<Guard>> byCertificate =
        versions.map(version -> model -> new Guard.ByCertificate(version.resolve(model)));
    Arbitrary<Template<Guard>> byToken =
        combine(versions, digests(), Arbitraries.of(EXPIRY - 1, EXPIRY, EXPIRY + 1))
            .as(
                (version, digest, time) ->
                    model -> new Guard.ByToken(version.resolve(model), digest, time));
    return frequencyOf(
        Tuple.of(8, Arbitraries.just(Template.constant(Guard.NONE))),
        Tuple.of(1, byCertificate),
        Tuple.of(1, byToken));
  }

  private static Arbitrary<String> principals() {
    return Arbitraries.of(PRINCIPALS);
  }

  private static Arbitrary<Bytes> digests() {
    return Arbitraries.of("01", "ff").map(hex -> Bytes.ofHex(hex.repeat(32)));
  }
}
