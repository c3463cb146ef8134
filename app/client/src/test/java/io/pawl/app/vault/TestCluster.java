// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.vault;

import io.pawl.domain.Command;
import io.pawl.domain.Command.Bootstrap;
import io.pawl.domain.Command.Rewrap;
import io.pawl.domain.Command.Rotate;
import io.pawl.domain.LogPosition;
import io.pawl.domain.Proposal;
import io.pawl.domain.RequestId;
import io.pawl.domain.Result;
import io.pawl.domain.State;
import io.pawl.domain.StateMachine;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.writer.LocalEpoch;
import io.pawl.domain.writer.NodeId;
import io.pawl.domain.writer.NodeName;
import io.pawl.domain.writer.Registration;
import io.pawl.domain.writer.WriterKey;
import io.pawl.domain.writer.WriterRow;
import io.pawl.ports.Kek;
import io.pawl.ports.contract.InMemoryStore;
import io.pawl.ports.support.SystemEntropy;
import java.net.ConnectException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A cluster of one member in this process. A test can lose its answers, or the whole cluster. */
final class TestCluster implements Vault.Cluster {
  static final ClusterId ID = new ClusterId(7, 8);

  private final InMemoryStore store = new InMemoryStore();
  private final SystemEntropy random = new SystemEntropy();
  private Kek kek;
  private long requests;
  private boolean isAway;
  private Disturbance next = Disturbance.NONE;
  private Runnable meanwhile = () -> {};

  /** What happens to the next registration. */
  enum Disturbance {
    NONE,
    LOST,
    ANSWER_LOST
  }

  /** A new cluster with one key for each purpose. */
  TestCluster(Kek kek) {
    this.kek = kek;
    WrappedKey storage = newKey(Purpose.STORAGE);
    WrappedKey raft = newKey(Purpose.RAFT);
    decide(new Bootstrap(new CreatedAt.Recorded(1), storage, raft, List.of())).orThrow();
  }

  private WrappedKey newKey(Purpose purpose) {
    DekId id = new DekId(++requests);
    try (SecretBytes dek = SecretBytes.filledBy(random::fill)) {
      return new WrappedKey(id, kek.wrap(new KeyBinding(ID, id, purpose), dek));
    }
  }

  synchronized Result decide(Command command) {
    State tables = new State(store);
    Result result =
        StateMachine.apply(
                tables,
                new LogPosition(1, tables.applied().index() + 1),
                List.of(new Proposal(new RequestId(tables.revision(), 0, ++requests), command)))
            .get(0);
    store.commit(tables.pendingWrites());
    return result;
  }

  void rotate(Purpose purpose) {
    WrappedKey key = newKey(purpose);
    Registration leader =
        new Registration(
            key.id(), NodeId.of(new NodeName("leader")), new LocalEpoch(0), random.incarnation());
    decide(new Rotate(new CreatedAt.Recorded(2), Rotate.Kind.ROTATE, purpose, key, leader))
        .orThrow();
  }

  /** Wraps all keys with another KEK. */
  void replaceKek(Kek other) {
    List<WrappedKey> keys =
        keys().ring().keys().stream()
            .map(
                key -> {
                  KeyBinding binding = new KeyBinding(ID, key.id(), key.purpose());
                  try (SecretBytes dek = kek.unwrap(binding, key.wrapped()).orElseThrow()) {
                    return new WrappedKey(key.id(), other.wrap(binding, dek));
                  }
                })
            .toList();
    decide(new Rewrap(new CreatedAt.Recorded(3), keys)).orThrow();
    kek = other;
  }

  void setAway(boolean away) {
    isAway = away;
  }

  void disturbNext(Disturbance disturbance) {
    next = disturbance;
  }

  /** Runs this between the next question for a row and its answer being used. */
  void meanwhile(Runnable action) {
    meanwhile = action;
  }

  State tables() {
    return new State(store);
  }

  @Override
  public WrappedKeys keys() {
    requireThere();
    return new WrappedKeys(ID, tables().keys().ring().orElseThrow());
  }

  private void requireThere() {
    if (isAway) {
      throw new Fault(Sentinel.NO_LEADER, "It does not answer.", new ConnectException());
    }
  }

  @Override
  public CompletableFuture<Optional<WriterRow>> row(WriterKey key) {
    return answer(
        () -> {
          Optional<WriterRow> row = tables().writers().get(key);
          Runnable action = meanwhile;
          meanwhile = () -> {};
          action.run();
          return row;
        });
  }

  @Override
  public CompletableFuture<Result> register(Registration registration) {
    Disturbance now = next;
    next = Disturbance.NONE;
    return answer(
        () -> {
          Result result =
              now == Disturbance.LOST
                  ? new Result.Unknown()
                  : decide(new Command.Register(registration));
          return now == Disturbance.NONE ? result : new Result.Unknown();
        });
  }

  private <T> CompletableFuture<T> answer(Supplier<T> answer) {
    return CompletableFuture.supplyAsync(
        () -> {
          requireThere();
          return answer.get();
        },
        Runnable::run);
  }
}
