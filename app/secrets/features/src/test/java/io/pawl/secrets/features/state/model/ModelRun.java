// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static io.pawl.secrets.features.TestFeatures.CATALOG;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.Result.Refused;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.state.Action;
import net.jqwik.api.state.ActionChain;
import net.jqwik.api.state.ActionChainArbitrary;
import net.jqwik.api.state.Transformer;

/**
 * Runs the model and a system under test in lockstep. It compares every result, and the whole state
 * after every action.
 *
 * <p>A property gets its chains from {@link #chains}, adds the faults that its system can suffer
 * with {@link #fault}, and passes each chain to {@link #check}.
 */
public final class ModelRun<S extends SystemUnderTest> {
  private final Model model = new Model();
  private final S system;
  private boolean restored;

  /** What has happened so far, for the failure report. */
  private final List<Object> trace = new ArrayList<>();

  private record Step(Proposal proposal, Result expected) {
    @Override
    public String toString() {
      return "  " + proposal + " -> " + expected;
    }
  }

  private ModelRun(S system) {
    this.system = system;
  }

  /** Chains of log entries and restores from backup, with a total weight of about 200. */
  public static <S extends SystemUnderTest> ActionChainArbitrary<ModelRun<S>> chains(
      Supplier<S> newSystem) {
    return ActionChain.startWith(() -> new ModelRun<>(newSystem.get()))
        .withAction(200, appending(Proposals.entries()))
        .withAction(20, appending(Proposals.tokenEntries()))
        .withAction(12, appending(Proposals.loginEntries()))
        .withAction(14, appending(Proposals.transitEntries()))
        .withAction(12, appending(Proposals.signOnEntries()))
        .withAction(2, appending(Arbitraries.just(Proposals.transitRemoval())))
        .withAction(1, appending(Arbitraries.just(Proposals.tooManyGenerations())))
        .withAction(2, appending(Arbitraries.just(Proposals.mountRemoval())))
        .withAction(2, appending(Arbitraries.just(Proposals.keyRetirement())))
        .withAction(4, Action.just(step("retry everything", ModelRun::retryEverything)))
        .withAction(1, Action.just(step("restore", run -> run.restoreFromBackup(false))))
        .withAction(1, Action.just(step("restore with tokens", run -> run.restoreFromBackup(true))))
        .withMaxTransformations(60);
  }

  /** An action that must leave the state unchanged, such as a crash followed by recovery. */
  public static <S extends SystemUnderTest> Action<ModelRun<S>> fault(
      String name, Consumer<S> fault) {
    return Action.just(step(name, run -> fault.accept(run.system)));
  }

  /** A fault that takes a generated argument. */
  public static <S extends SystemUnderTest, T> Action<ModelRun<S>> fault(
      String name, Arbitrary<T> arguments, BiConsumer<S, T> fault) {
    return action(
        arguments.map(
            argument -> step(name + ": " + argument, run -> fault.accept(run.system, argument))));
  }

  /** Runs one chain, and requires that the property's tries together reach every outcome. */
  public static <S extends SystemUnderTest> void check(ActionChain<ModelRun<S>> chain) {
    try {
      chain.withInvariant("same state as the model", ModelRun::verifyState).run();
      Coverage.requireEveryOutcome();
    } finally {
      chain.finalState().ifPresent(run -> run.system.close());
    }
  }

  private static <S extends SystemUnderTest> Action<ModelRun<S>> appending(
      Arbitrary<List<Template<Proposal>>> entries) {
    return action(entries.map(entry -> step("append", run -> run.append(entry))));
  }

  private static <T> Action.Independent<T> action(Arbitrary<Transformer<T>> transformers) {
    return () -> transformers;
  }

  private static <S extends SystemUnderTest> Transformer<ModelRun<S>> step(
      String name, Consumer<ModelRun<S>> effect) {
    return Transformer.mutate(
        name,
        run -> {
          run.trace.add(name);
          effect.accept(run);
        });
  }

  private void append(List<Template<Proposal>> templates) {
    List<Step> steps = new ArrayList<>();
    for (Template<Proposal> template : templates) {
      Proposal proposal = template.resolve(model);
      steps.add(new Step(proposal, model.apply(proposal)));
    }
    trace.addAll(steps);

    // Members apply what they decode from the log, so the codecs are under test too.
    Bytes entry = Proposal.encode(Lists.transform(steps, Step::proposal));
    List<Result> results = system.apply(CATALOG.decodeEntry(entry).orElseThrow());

    assertThat(results).hasSameSizeAs(steps);
    for (int i = 0; i < steps.size(); i++) {
      Result expected = steps.get(i).expected();
      assertThat(comparableTo(expected, results.get(i))).as("result %s", i).isEqualTo(expected);
    }
  }

  /** Drops the detail of a refusal where the model does not specify one. */
  private static Result comparableTo(Result expected, Result actual) {
    return expected instanceof Refused specified
            && specified.detail().isEmpty()
            && actual instanceof Refused refused
        ? new Refused(refused.sentinel(), "")
        : actual;
  }

  /**
   * At most once per chain, because each further restore writes 200,000 tombstones. There is no
   * backup before the bootstrap, because there is no key to encrypt it with. The upgrade comes
   * first, because a backup of an older cluster version is refused.
   */
  private void restoreFromBackup(boolean keepTokens) {
    if (restored || KeyTable.ring(CATALOG.state(system.rows())).isEmpty()) {
      return;
    }
    restored = true;
    append(Proposals.upgrade());
    append(Proposals.transitUse());
    KeyChange.Bootstrap keys = KeyCommands.validBootstrap(model);
    model.restoreFromBackup(keys, system.restoreFromBackup(keys, keepTokens), keepTokens);
    verifyState();
    append(Proposals.transitUse());
  }

  /** Reads back every stored result by retrying each proposal without its guard. */
  private void retryEverything() {
    append(
        model.history().stream()
            .map(earlier -> new Proposal(earlier.id(), earlier.command()))
            .distinct()
            .map(Template::constant)
            .toList());
  }

  private void verifyState() {
    model.verify(system.rows());
  }

  @Override
  public String toString() {
    return trace.stream().map(line -> "\n    " + line).collect(Collectors.joining());
  }
}
