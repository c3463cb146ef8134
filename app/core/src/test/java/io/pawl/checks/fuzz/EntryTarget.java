// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import io.pawl.core.internal.replica.StoreApplier;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.core.internal.replica.snapshot.KeyUnwrapper;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.core.internal.replica.transaction.ClaimQueue;
import io.pawl.core.internal.replica.transaction.LocalTransactions;
import io.pawl.domain.arbitrary.InMemoryMachine;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.commit.Claim;
import io.pawl.domain.commit.SealedCommand;
import io.pawl.domain.dispatch.Commands;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.LogPosition;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.Upgrade;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.transcript.GoldenHistory;
import io.pawl.domain.transcript.GoldenHistory.Step;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.Applier;
import io.pawl.ports.testkit.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Log entries, as a member decodes and applies them. Every member applies the same entry, so one
/// that throws, or that writes a row which cannot be read back, would halt the whole cluster.
///
/// A random command is nearly always refused before it reaches its rule. The first byte of the
/// input therefore selects a step of the [golden histories][GoldenHistory], and the rest replaces
/// that step's entry. The seeds are the steps themselves, which include every command in a state
/// that accepts it.
///
/// An entry that decodes must encode to the same bytes. It is then applied by a member's real
/// applier, to an encrypted store and a queue of claims, and also to a plain sorted map. The two
/// must agree, the rows must be consistent, and every claim must end.
final class EntryTarget implements FuzzTarget {
  /// A member halts on purpose if an entry leads to a cluster version that it does not support.
  private static final ImmutableSet<Sentinel> DELIBERATE_HALTS =
      ImmutableSet.of(CoreError.RELEASE_TOO_OLD, CoreError.CLUSTER_TOO_OLD);

  /// The log has unwrapped the keys of a bootstrap before that reaches the applier.
  private static final KeyUnwrapper ANY_KEY =
      (binding, wrapped) -> Optional.of(SecretBytes.filledBy(key -> Arrays.fill(key, (byte) 1)));

  private final List<Step> steps = GoldenHistory.allSteps();

  /// What an entry did on the member.
  ///
  /// @param queued the claims that were in the queue right after the entry
  record Outcome(Step step, List<Claim> queued) {}

  @Override
  public List<Bytes> seeds() {
    List<Bytes> seeds = new ArrayList<>();
    for (int step = 0; step < steps.size(); step++) {
      seeds.add(seed(step, steps.get(step).entry()));
    }
    // The histories upgrade beyond this release, at which a member halts.
    Command upgrade = new Upgrade(ClusterVersion.SUPPORTED, List.of("n1-1"));
    seeds.add(seed(/* step= */ 1, List.of(new Proposal(new RequestId(0, 1, 1), upgrade))));
    return seeds;
  }

  private static Bytes seed(int step, List<Proposal> entry) {
    return new ByteWriter().u8(step).bytes(Proposal.encode(entry)).toBytes();
  }

  @Override
  public void test(Bytes input) {
    run(input);
  }

  /// Checks an input, and returns its outcome if the member applied it.
  Optional<Outcome> run(Bytes input) {
    if (input.isEmpty()) {
      return Optional.empty();
    }
    int step = Byte.toUnsignedInt(input.toArray()[0]);
    return step < steps.size() ? run(steps.get(step).before(), input.suffix(1)) : Optional.empty();
  }

  /// Checks an encoded entry in a state, and returns its outcome if the member applied it.
  static Optional<Outcome> run(Map<Bytes, Bytes> before, Bytes encoded) {
    Optional<List<Proposal>> entry = Errors.unlessRejected(Commands.decodeEntry(encoded));
    if (entry.isEmpty()) {
      return Optional.empty();
    }
    assertThat(Proposal.encode(entry.get())).isEqualTo(encoded);

    if (entry.get().stream().anyMatch(proposal -> proposal.command() instanceof SealedCommand)) {
      return Optional.empty(); // The log opens it first, which SealedTarget covers.
    }

    Optional<Outcome> outcome = applyOnMember(before, entry.get());
    outcome.map(Outcome::step).ifPresent(EntryTarget::check);
    return outcome;
  }

  private static Optional<Outcome> applyOnMember(Map<Bytes, Bytes> before, List<Proposal> entry) {
    VirtualTime time = new VirtualTime();
    try (LocalStore store = TestStates.newInstalledStore(TestStates.TINY)) {
      store.commit(Maps.transformValues(before, Optional::of));
      LocalTransactions transactions = new LocalTransactions(store, new NodeName("n1"), time);
      StoreApplier applier =
          new StoreApplier(
              TestStates.CLUSTER,
              store,
              ANY_KEY,
              /* diskReserve= */ 0,
              /* beforeUpgrade= */ version -> {},
              transactions);

      LogPosition next = new LogPosition(2, applier.applied().index() + 1);
      List<Result> results = applier.apply(new Applier.Entry(next, entry));

      ClaimQueue queue = transactions.claims();
      List<Claim> queued = claimsIn(entry).filter(queue::contains).toList();
      time.runUntil(queue::isEmpty);
      assertThat(Duration.ofNanos(time.nanos()))
          .as("The time until every claim has ended")
          .isLessThanOrEqualTo(ClaimQueue.MAX_TURN.multipliedBy(queued.size()));

      Step step = new Step(before, entry, results, TestStates.rows(store));
      return Optional.of(new Outcome(step, queued));
    } catch (Fault fault) {
      if (DELIBERATE_HALTS.contains(fault.sentinel())) {
        return Optional.empty();
      }
      throw fault;
    }
  }

  private static Stream<Claim> claimsIn(List<Proposal> entry) {
    return entry.stream()
        .map(Proposal::command)
        .filter(Claim.class::isInstance)
        .map(Claim.class::cast);
  }

  private static void check(Step step) {
    InMemoryMachine plain = new InMemoryMachine();
    step.before().forEach(plain::putRow);
    assertThat(step.results()).isEqualTo(plain.apply(step.entry()));
    assertThat(withoutPosition(step.after())).isEqualTo(withoutPosition(plain.rows()));

    step.after().forEach(RowTarget::assertRoundTrips);
    assertThat(ApplicationRows.count(plain.view()))
        .as("The number of the application's rows")
        .isEqualTo(Maps.filterKeys(step.after(), ApplicationRows::includes).size());
  }

  /// The map numbers its entries from 1, whatever state it starts from.
  private static Map<Bytes, Bytes> withoutPosition(Map<Bytes, Bytes> rows) {
    return Maps.filterKeys(rows, key -> !key.equals(State.APPLIED));
  }
}
