// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.replica.database;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.app.replica.Replica;
import io.pawl.app.replica.cluster.Upgrades;
import io.pawl.app.replica.keys.StorageCipher;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.log.Result;
import io.pawl.domain.log.Result.Done;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.Ciphertext;
import io.pawl.domain.registry.SealedTable;
import io.pawl.domain.seal.BoundEnvelope;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.LogError;
import io.pawl.ports.peers.Report;
import io.pawl.ports.system.Scheduler;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * An application's replicated state. Every call works on any member. Thread-safe.
 *
 * <pre>{@code
 * static final SealedTable NOTES = SealedTable.named("note");
 *
 * database.write(cipher -> new PutNote(cipher.encrypt(NOTES, title, text))).join();
 * Optional<Bytes> note = database.read(view -> view.get(NOTES, title)).join();
 * }</pre>
 *
 * <p>A call waits out elections, repairs and key rotations for 30 seconds, and then fails with a
 * {@link Fault}, as it does after a minute if it is stuck. A write that has failed had no effect,
 * unless the fault is {@code OUTCOME_UNKNOWN}. Misuse fails with an {@link
 * IllegalArgumentException}.
 *
 * <p>No method blocks, so the same calls run in a single-threaded simulation. The functions that
 * they take may run more than once. Neither those nor the callbacks of the futures may block: use
 * the asynchronous methods of a future for that.
 */
public final class Database {
  private final Calls calls;

  /** Encrypts the rows that one write stores. */
  public interface Encryptor {
    /** Returns a ciphertext that only this row of this table can hold. */
    Ciphertext encrypt(SealedTable table, Bytes key, Bytes plaintext);
  }

  /** One revision of the state. It must not be used after its query has returned. */
  public interface View {
    State state();

    /** Looks up a row, and decrypts it. */
    Optional<Bytes> get(SealedTable table, Bytes key);
  }

  /**
   * Creates the database of a node.
   *
   * @param member returns the serving member, or throws why there is none
   */
  public Database(Supplier<Replica> member, Scheduler scheduler) {
    this.calls = new Calls(member, scheduler);
  }

  /**
   * Replicates a command, which takes effect at most once. It is first tried on this member alone,
   * so that one which throws, or which the catalog does not declare, fails here instead of halting
   * every member.
   */
  public CompletableFuture<Done> write(Function<Encryptor, ? extends Command> command) {
    return calls.run(
        (member, call) ->
            member
                .cipher()
                .sealer(call)
                .thenApply(sealer -> new Draft(member, sealer).prepare(command))
                .thenCompose(call::propose)
                .thenApply(Result::orThrow));
  }

  /**
   * Runs a query that sees every write which was acknowledged before this call. This member applies
   * nothing while it runs, so it must be short.
   */
  public <T> CompletableFuture<T> read(Function<View, T> query) {
    return calls.run(
        (member, call) ->
            completedFuture(
                member
                    .applier()
                    .withoutChanges(
                        () -> query.apply(new MemberView(member.state(), member.cipher())))));
  }

  public Keys keys() {
    return new Keys(calls);
  }

  /** Asks every member for its status. */
  public CompletableFuture<List<Report>> members() {
    return calls.run((member, call) -> member.cluster().memberStatuses());
  }

  /** Removes a member for good, by its id. It may be down. */
  public CompletableFuture<Void> removeMember(String id) {
    return members()
        .thenCompose(
            members -> {
              checkArgument(
                  members.stream().anyMatch(it -> it.member().id().equals(id)),
                  "No member has the id %s. Take one from members().",
                  id);
              return calls.run(
                  (member, call) -> call.stepOutsideLog(() -> member.cluster().remove(id)));
            });
  }

  /**
   * Raises the cluster version to that of the members' catalogs, once all of them support it. Until
   * then, newer commands are refused, and members can return to the previous release.
   */
  public CompletableFuture<Upgrades.Upgraded> upgrade() {
    return calls.run((member, call) -> new Upgrades(member.cluster()).upgrade(call));
  }

  /** Fails all current and future calls. The node calls this when it stops. */
  public void abort(Fault reason) {
    calls.abort(reason);
  }

  private record MemberView(State state, StorageCipher cipher) implements View {
    @Override
    public Optional<Bytes> get(SealedTable table, Bytes key) {
      return table.envelope(state, key).map(this::decrypt);
    }

    /** Leaves unwrapping to {@link Replica#maintainKeys}, so that a slow KEK holds up no entry. */
    private Bytes decrypt(BoundEnvelope stored) {
      if (!cipher.keys().keystore().contains(stored.key())) {
        throw cipher
            .keys()
            .problem()
            .orElse(LogError.OVERLOADED.fault("Waiting for the KEK to unwrap a new key."));
      }
      return Bytes.wrap(cipher.open(stored));
    }
  }
}
