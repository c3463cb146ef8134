// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static net.jqwik.api.Arbitraries.frequency;
import static net.jqwik.api.Arbitraries.frequencyOf;
import static net.jqwik.api.Combinators.combine;

import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.ExpireResults;
import io.pawl.domain.machine.Extension.Guard;
import io.pawl.domain.machine.Noop;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Upgrade;
import io.pawl.secrets.server.state.access.AccessGuard;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Tuple;

/** Generates log entries: new requests and retries, with their ids and guards. */
final class Proposals {
  /** A real store would refuse any version that this release does not support. */
  private static final Command UPGRADE = new Upgrade(ClusterVersion.SUPPORTED, List.of("n1-1"));

  private Proposals() {}

  static Arbitrary<List<Template<Proposal>>> entries() {
    return frequencyOf(Tuple.of(7, requests()), Tuple.of(1, retries())).list().ofMaxSize(6);
  }

  /** Entries that only change tokens, so that families of tokens grow before a chain ends. */
  static Arbitrary<List<Template<Proposal>>> tokenEntries() {
    return TokenCommands.changes().map(Proposals::unguarded).list().ofMinSize(4).ofMaxSize(8);
  }

  /** Entries that only concern logins, each of which needs a mount, a role and a secret ID. */
  static Arbitrary<List<Template<Proposal>>> loginEntries() {
    return LoginCommands.changes().map(Proposals::unguarded).list().ofMinSize(8).ofMaxSize(12);
  }

  /** Entries that only concern transit, so that keys gain versions and writers. */
  static Arbitrary<List<Template<Proposal>>> transitEntries() {
    return TransitCommands.changes().map(Proposals::unguarded).list().ofMinSize(10).ofMaxSize(16);
  }

  /** Entries that only concern groups and OIDC. Some end by disabling the login method. */
  static Arbitrary<List<Template<Proposal>>> signOnEntries() {
    return combine(
            SignOnCommands.changes().list().ofMinSize(12).ofMaxSize(16),
            Arbitraries.of(false, true))
        .as(
            (changes, disables) ->
                Stream.concat(
                        changes.stream(),
                        disables ? SignOnCommands.removal().stream() : Stream.empty())
                    .map(Proposals::unguarded)
                    .toList());
  }

  static List<Template<Proposal>> transitUse() {
    return TransitCommands.use().stream().map(Proposals::unguarded).toList();
  }

  static List<Template<Proposal>> transitRemoval() {
    return Stream.concat(TransitCommands.use().stream(), TransitCommands.removal().stream())
        .map(Proposals::unguarded)
        .toList();
  }

  static List<Template<Proposal>> tooManyGenerations() {
    return TokenCommands.tooManyGenerations().stream().map(Proposals::unguarded).toList();
  }

  static List<Template<Proposal>> keyRetirement() {
    return KeyCommands.retirement().stream().map(Proposals::unguarded).toList();
  }

  static List<Template<Proposal>> mountRemoval() {
    return MountCommands.removal().stream().map(Proposals::unguarded).toList();
  }

  static List<Template<Proposal>> upgrade() {
    return List.of(unguarded(Template.constant(UPGRADE)));
  }

  private static Template<Proposal> unguarded(Template<Command> command) {
    return request(0, command, Template.constant(Guard.NONE));
  }

  private static Arbitrary<Template<Command>> commands() {
    Arbitrary<Template<Command>> commands =
        frequencyOf(
            Tuple.of(20, ValueCommands.writes()),
            Tuple.of(8, KeyCommands.registrations()),
            Tuple.of(5, TokenCommands.changes()),
            Tuple.of(1, LoginCommands.changes()),
            Tuple.of(3, LoginCommands.providerChanges()),
            Tuple.of(1, TransitCommands.changes()),
            Tuple.of(3, PolicyCommands.changes()),
            Tuple.of(4, MountCommands.changes()),
            Tuple.of(3, KeyCommands.rotations()),
            Tuple.of(2, KeyCommands.rewraps()),
            Tuple.of(2, KeyCommands.kekChanges()),
            Tuple.of(1, KeyCommands.automaticRotations()),
            Tuple.of(1, KeyCommands.schedules()),
            Tuple.of(3, KeyCommands.retirements()),
            Tuple.of(1, KeyCommands.bootstraps()),
            Tuple.of(1, expiries()),
            Tuple.of(2, PeopleModel.changes()),
            Tuple.of(1, Arbitraries.of(new Noop(), UPGRADE).map(Template::constant)));
    // Most commands need keys, so bootstraps are frequent until one has succeeded.
    return combine(commands, KeyCommands.bootstraps(), Arbitraries.of(false, true))
        .as(
            (command, bootstrap, preferBootstrap) ->
                model ->
                    (preferBootstrap && model.keys.ring().isEmpty() ? bootstrap : command)
                        .resolve(model));
  }

  /** These remove nothing, because a template cannot tell which ids an earlier entry refused. */
  private static Arbitrary<Template<Command>> expiries() {
    return Arbitraries.of(-1, 2, 20)
        .map(age -> model -> new ExpireResults(Math.max(0, model.revision() - age), 0));
  }

  private static Arbitrary<Template<Proposal>> requests() {
    // How far the revision in the id lags. The longest lags need a restore to have skipped ahead.
    Arbitrary<Long> lags =
        frequency(
            Tuple.of(20, 0L),
            Tuple.of(10, 3L),
            Tuple.of(1, -1L),
            Tuple.of(1, Model.RETRY_WINDOW),
            Tuple.of(1, Model.RETRY_WINDOW + 1));
    return combine(lags, commands(), guards()).as(Proposals::request);
  }

  private static Arbitrary<Template<Guard>> guards() {
    Arbitrary<Template<AccessGuard.Bearer>> bearers =
        combine(TokenCommands.targets(), TokenCommands.times())
            .as((token, time) -> model -> new AccessGuard.Bearer(token.resolve(model), time));
    Arbitrary<Template<Guard>> byPremises =
        combine(Premises.any().list().ofMaxSize(3), bearers.optional(0.3))
            .as(
                (premises, bearer) ->
                    model ->
                        new AccessGuard(
                            Template.resolveAll(premises, model),
                            bearer.map(token -> token.resolve(model))));
    return frequencyOf(
        Tuple.of(16, Arbitraries.just(Template.constant(Guard.NONE))), Tuple.of(4, byPremises));
  }

  private static Template<Proposal> request(
      long lag, Template<Command> command, Template<Guard> guard) {
    return model -> {
      int serial = model.history().size();
      RequestId id = new RequestId(Math.max(0, model.revision() - lag), serial % 2, serial / 2);
      return new Proposal(id, command.resolve(model), guard.resolve(model));
    };
  }

  /**
   * Reuses the id of a recent proposal, possibly from the same entry. A member may have authorized
   * the request again or re-encrypted its values, so the guard and the command can differ.
   */
  private static Arbitrary<Template<Proposal>> retries() {
    return combine(Arbitraries.of(1, 2, 5, 30), Arbitraries.of(true, false), requests())
        .as(Proposals::retry);
  }

  private static Template<Proposal> retry(int age, boolean verbatim, Template<Proposal> request) {
    return model -> {
      List<Proposal> history = model.history();
      Proposal fresh = request.resolve(model);
      Proposal earlier = age <= history.size() ? history.get(history.size() - age) : fresh;
      return verbatim ? earlier : new Proposal(earlier.id(), fresh.command(), fresh.guard());
    };
  }
}
