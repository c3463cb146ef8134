// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.commit.Claim;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.system.Scheduler;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What a member keeps in memory for its transactions: the old rows that they still read, the
 * triggers of watches, and the queue of claims. None of it is replicated, and no commit's outcome
 * depends on it. Thread-safe.
 */
public final class LocalTransactions implements ApplyListener, AutoCloseable {
  private final NodeId node;
  private final Scheduler scheduler;
  private final RowHistory history;
  private final Triggers triggers = new Triggers();
  private final ClaimQueue claims;

  public LocalTransactions(LocalStore store, NodeName name, Scheduler scheduler) {
    this.node = NodeId.of(name);
    this.scheduler = scheduler;
    this.history = new RowHistory(store);
    this.claims = new ClaimQueue(scheduler);
  }

  @Override
  public void aroundCommit(
      List<Proposal> entry, List<Result> results, Set<Bytes> written, Runnable commit) {
    List<Command> accepted =
        IntStream.range(0, entry.size())
            .filter(index -> results.get(index) instanceof Result.Done)
            .mapToObj(index -> entry.get(index).command())
            .toList();
    List<Commit> commits = ofKind(Commit.class, accepted);
    NavigableSet<Bytes> changed =
        written.stream()
            .filter(ApplicationRows::includes)
            .collect(Collectors.toCollection(TreeSet::new));
    history.save(changed);
    commit.run();
    history.advance();
    triggers.fire(changed);
    ofKind(Claim.class, accepted).forEach(claims::add);
    commits.forEach(it -> it.claim().ifPresent(id -> claims.end(claim -> claim.id() == id)));
  }

  private static <C> List<C> ofKind(Class<C> kind, List<Command> commands) {
    return commands.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  @Override
  public void aroundInstallation(Runnable installation) {
    suspend();
    installation.run();
    history.resume();
  }

  /** Makes every transaction and watch start over. */
  private void suspend() {
    history.suspend();
    triggers.fireAll();
    claims.end(claim -> true);
  }

  public NodeId node() {
    return node;
  }

  Scheduler scheduler() {
    return scheduler;
  }

  RowHistory history() {
    return history;
  }

  Triggers triggers() {
    return triggers;
  }

  public ClaimQueue claims() {
    return claims;
  }

  /** The calls in progress are retried, so they continue once a repair has replaced the member. */
  @Override
  public void close() {
    suspend();
  }
}
