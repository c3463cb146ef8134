// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.exploration;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.pawl.domain.exploration.World.Phase;
import io.pawl.domain.exploration.World.Session;
import io.pawl.domain.exploration.World.UsedNonce;
import io.pawl.domain.key.DekId;
import io.pawl.domain.registry.Incarnation;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.registry.RegistrationOutcome;
import io.pawl.domain.registry.RegistrationOutcome.Accepted;
import io.pawl.domain.registry.WriterRegistry;
import io.pawl.domain.registry.WriterRow;
import io.pawl.domain.seal.Nonce;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The next-state relation of `WriterRegistry.tla`. It mirrors the module's actions, but calls the
/// production code to decide each registration.
record Protocol(Configuration configuration, Decision decision) {
  private static final DekId DEK = new DekId(1);

  /// The registry dispatch: either the production code, or a variant with a planted bug.
  interface Decision {
    Decision PRODUCTION = WriterRegistry::decide;

    RegistrationOutcome decide(Optional<WriterRow> stored, Registration registration);
  }

  /// A transition: the action's name, its line in a trace, and the resulting state.
  record Step(String name, Supplier<String> description, World after) {}

  List<Step> next(World world) {
    List<Step> next = new ArrayList<>();
    for (int process = 0; process < world.memory().size(); process++) {
      Session session = world.memory().get(process);
      if (session.phase() == Phase.OFF) {
        open(world, process, next);
        cloneMemory(world, process, next);
      } else {
        next.add(
            new Step("Crash", description(process, "crashes"), world.with(process, Session.OFF)));
        write(world, process, session, next);
      }
      if (session.phase() == Phase.ASKING) {
        if (world.retired()) {
          registerRetired(world, process, next);
        } else {
          register(world, process, session, next);
        }
      }
    }
    if (configuration.isEnabled("Forgetting")) {
      revert(world, next);
    }
    if (configuration.isEnabled("Restores")) {
      restore(world, next);
    }
    return next;
  }

  @FormatMethod
  private Supplier<String> description(int process, @FormatString String format, Object... values) {
    return () ->
        "Process %s %s."
            .formatted(configuration.processes().get(process), format.formatted(values));
  }

  /// A process reads the registry. Others may register before it does.
  private void open(World world, int process, List<Step> next) {
    int epoch = world.lastEpoch() + 1;
    if (epoch <= configuration.number("MaxEpoch")
        && world.sessions() < configuration.number("MaxSessions")) {
      Session session = new Session(Phase.ASKING, epoch, world.sessions() + 1, 0);
      next.add(
          new Step(
              "Open",
              description(process, "reads the registry and chooses epoch %s", epoch),
              world.with(process, session)));
    }
  }

  /// The actions `Register` and `RegisterUnanswered`, in which the response is lost.
  private void register(World world, int process, Session session, List<Step> next) {
    Incarnation incarnation =
        configuration.isEnabled("Incarnations")
            ? new Incarnation(0, session.number())
            : new Incarnation(0, 0);
    Registration registration =
        new Registration(
            DEK, configuration.node(process), new LocalEpoch(session.epoch()), incarnation);
    RegistrationOutcome outcome = decision.decide(world.row(), registration);
    String outcomeName = name(outcome);
    Optional<WriterRow> row =
        outcome instanceof Accepted accepted ? Optional.of(accepted.row()) : world.row();
    World after = row.equals(world.row()) ? world : world.with(row.orElseThrow());
    Session updated =
        outcome instanceof Accepted
            ? new Session(Phase.HOLDING, session.epoch(), session.number(), session.count())
            : Session.OFF;
    next.add(
        new Step(
            outcomeName,
            description(process, "registers epoch %s: %s", session.epoch(), outcomeName),
            after.with(process, updated)));
    if (!row.equals(world.row())) {
      next.add(
          new Step(
              "Unanswered",
              description(process, "registers epoch %s, and the response is lost", session.epoch()),
              after));
    }
  }

  private void registerRetired(World world, int process, List<Step> next) {
    next.add(
        new Step(
            "Retired",
            description(process, "cannot register, because the key is retired"),
            world.with(process, Session.OFF)));
  }

  /// The outcome's name in the TLA+ module.
  static String name(RegistrationOutcome outcome) {
    return outcome.getClass().getSimpleName();
  }

  private void write(World world, int process, Session session, List<Step> next) {
    boolean mayWrite = session.phase() == Phase.HOLDING || !configuration.isEnabled("Gate");
    if (mayWrite && session.count() < configuration.number("MaxCount")) {
      int count = session.count() + 1;
      Nonce nonce =
          new Nonce(configuration.node(process).slot(), new LocalEpoch(session.epoch()), count);
      UsedNonce used =
          new UsedNonce(configuration.isEnabled("Salts") ? session.number() : 0, nonce);
      next.add(
          new Step(
              "Write",
              description(process, "writes with nonce %s", used),
              world
                  .with(
                      process,
                      new Session(session.phase(), session.epoch(), session.number(), count))
                  .with(used)));
    }
  }

  private void cloneMemory(World world, int onto, List<Step> next) {
    for (int from = 0; from < world.memory().size(); from++) {
      Session copied = world.memory().get(from);
      if (configuration.isEnabled("MemoryCopies")
          && copied.phase() != Phase.OFF
          && configuration.node(from).equals(configuration.node(onto))) {
        next.add(
            new Step(
                "CloneMemory",
                description(
                    onto,
                    "starts as a copy of %s, with its memory",
                    configuration.processes().get(from)),
                world.with(onto, copied)));
      }
    }
  }

  private static void revert(World world, List<Step> next) {
    for (Optional<WriterRow> earlier : world.earlier()) {
      if (!earlier.equals(world.row())) {
        next.add(
            new Step(
                "Revert",
                () -> "The registry reverts to an earlier state.",
                world.revertedTo(earlier)));
      }
    }
  }

  private void restore(World world, List<Step> next) {
    for (Optional<WriterRow> backup : world.earlier()) {
      next.add(
          new Step(
              "Restore",
              () -> "A new cluster is restored from a backup.",
              world.restoredFrom(backup, configuration.isEnabled("Retirement"))));
    }
  }
}
