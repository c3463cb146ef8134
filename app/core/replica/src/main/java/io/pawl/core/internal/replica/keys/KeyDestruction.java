// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.replica.cluster.ClusterView;
import io.pawl.core.internal.replica.cluster.OperationContext;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyState;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import io.pawl.domain.rotation.KeyChange;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.peers.Peers;
import io.pawl.ports.peers.Report;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Decides when a key may be destroyed, and destroys it. That takes two operations:
///
/// 1. [#retire] removes the key from the ring, once it is inactive and no member's log or snapshot
///    needs it. A member that cannot authenticate its log considers itself damaged, so retiring a
///    key too early could take down the whole cluster. Each member's [KeyMaintenance] then zeroes
///    the key in memory.
/// 2. [#erase] has every member replace its files, which still hold copies of earlier rings. One
///    erasure covers all keys that were retired before it, and the wrapped forms that a former KEK
///    can unwrap.
///
/// A retirement does not wait for the stores. A store's header has its own wrapped copy of its key,
/// so the store still opens. Until the erasure, a retired key is therefore not gone from the disk.
///
/// Any member can run these operations, and needs a response from every member, including itself.
/// The methods at the end of this class give those responses.
public final class KeyDestruction {
  private final ClusterView cluster;
  private final Predicate<DekId> appendsUnder;
  private final StoreEraser eraser;

  /// @param appendsUnder whether this member authenticates the entries that it appends under a key
  public KeyDestruction(ClusterView cluster, Predicate<DekId> appendsUnder, StoreEraser eraser) {
    this.cluster = cluster;
    this.appendsUnder = appendsUnder;
    this.eraser = eraser;
  }

  // Retirement.

  /// Removes a key from the ring. Idempotent.
  @CanIgnoreReturnValue
  public Result.Done retire(DekId key, OperationContext context) {
    Command command = new KeyChange.Retire(key);
    // A dry run, so that the state machine's refusals, such as KEY_ACTIVE, precede KEY_IN_LOG.
    StateMachine.dryRun(context.state(), command).result().toResult().orThrow();
    context.await(cluster.requireAllReachable());

    freeFromLogs(key, context);
    // The members respond at different times, so the first round can miss an entry in transit. For
    // example, n2 responds, and then receives an entry from n1, which compacts its log before it
    // responds too. By now, however, every member appends under a newer key, so a second round
    // finds whatever is left.
    requireUnused(key, context);

    return context.propose(command);
  }

  /// Returns once every member has said that it does not need a key. If one objects or does not
  /// respond, all members compact their logs, and are asked once more.
  private void freeFromLogs(DekId key, OperationContext context) {
    try {
      requireUnused(key, context);
    } catch (Fault _) {
      compactLogs(context);
      requireUnused(key, context);
    }
  }

  /// Throws `KEY_IN_LOG` unless every member responds that it does not [need][#isNeededBy] a key.
  private void requireUnused(DekId key, OperationContext context) {
    context.await(cluster.requireOfAll(ClusterError.KEY_IN_LOG, member -> objection(member, key)));
  }

  private CompletableFuture<Optional<String>> objection(RaftMember member, DekId key) {
    String objection = "%s still needs key %s.".formatted(member.node(), key);
    return cluster
        .peers()
        .needsKey(member, key)
        .thenApply(needsKey -> needsKey ? Optional.of(objection) : Optional.empty());
  }

  /// Compacts no member's log unless all members respond, and have the disk space for a snapshot.
  private void compactLogs(OperationContext context) {
    context.await(cluster.requireAllReachable());
    diskBudgets(context).forEach(DiskBudget::requireRoomForSnapshot);
    context.await(cluster.compactAll());
  }

  /// Returns the keys that are no longer active, oldest first.
  static List<RingKey> inactiveKeys(State state) {
    return KeyRing.storedIn(state).stream()
        .flatMap(ring -> ring.keys().stream().filter(key -> ring.stateOf(key) != KeyState.ACTIVE))
        .sorted(Comparator.comparingLong(RingKey::revision))
        .toList();
  }

  // Erasure.

  /// Removes every earlier key ring from every member's files. Idempotent.
  ///
  /// @return the names of the members
  @CanIgnoreReturnValue
  public List<String> erase(OperationContext context) {
    context.barrier();
    List<RaftMember> members = cluster.membership().members();

    requireRoomForErasure(context);
    List<String> names =
        context.await(cluster.runOnAll(ClusterError.COMPACTION_INCOMPLETE, cluster.peers()::erase));

    context.barrier();
    if (!members.containsAll(cluster.membership().members())) {
      throw ClusterError.COMPACTION_INCOMPLETE.fault(
          "A member has joined meanwhile, and may have received old keys.");
    }
    return names;
  }

  /// Throws `MEMBERS_NOT_READY` unless every member could erase its files, given the disk space.
  void requireErasable(OperationContext context) {
    context.await(cluster.runOnAll(ClusterError.MEMBERS_NOT_READY, cluster.peers()::checkErasure));
  }

  /// Throws `DISK_SPACE_LOW` if a member lacks the space for an erasure.
  void requireRoomForErasure(OperationContext context) {
    diskBudgets(context).forEach(DiskBudget::requireRoomForErasure);
  }

  /// Returns the budgets of the members that respond.
  private Stream<DiskBudget> diskBudgets(OperationContext context) {
    List<Report> survey = context.await(cluster.memberStatuses());
    return survey.stream().flatMap(report -> report.status().stream()).map(DiskBudget::of);
  }

  // This member's responses. A request goes out through Peers, and arrives at the recipient's
  // PeerRoute, which passes a read barrier and then calls one of these. Each blocks, and takes the
  // ID of the member that the request is meant for. Replica.compact responds to a compaction.

  /// Responds to [Peers#needsKey]: whether this member's log or snapshot needs a key, or may need
  /// it later. A snapshot carries its own copy of its storage key, but a member rejects the
  /// snapshot once that key is retired.
  public boolean isNeededBy(String member, DekId key, State state) {
    cluster.requireSelf(member);
    KeyRing ring = KeyRing.storedIn(state).orElseThrow();
    Optional<RingKey> found = ring.find(key);
    if (found.isEmpty()) {
      return false;
    }
    // Until this member has switched to the active raft key, it may append under any older one.
    boolean mayStillAppend =
        found.get().purpose() == Purpose.RAFT && !appendsUnder.test(ring.activeRaft());
    return mayStillAppend || cluster.maintenance().needsKey(key);
  }

  /// Responds to [Peers#erase] with this member's name. Replaces the log and the snapshots with one
  /// new snapshot, and then rewrites the store.
  public String eraseLocally(String member) {
    String name = cluster.compactOwnLog(member);
    eraser.erase(cluster.maintenance());
    return name;
  }

  /// Responds to [Peers#checkErasure] with this member's name.
  public String checkLocally(String member) {
    String name = cluster.requireSelf(member).node();
    eraser.check();
    return name;
  }
}
