// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import static io.pawl.app.repair.Damage.isDamage;

import io.pawl.adapters.ratis.OfflineLog;
import io.pawl.app.api.MemberStatus;
import io.pawl.app.api.error.ClusterError;
import io.pawl.app.console.ConsoleFiles;
import io.pawl.app.repair.Damage;
import io.pawl.app.repair.RepairLimits;
import io.pawl.app.server.http.Router;
import io.pawl.app.server.http.v1.NativeApi;
import io.pawl.app.server.http.vault.VaultApi;
import io.pawl.app.server.pipeline.Pipeline;
import io.pawl.app.server.service.cluster.InitService;
import io.pawl.app.server.service.cluster.StandbyService;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.error.KekError;
import io.pawl.ports.error.LogError;
import io.pawl.ports.error.StoreError;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts, stops and repairs the member in the data directory, and selects the routes that the node
 * serves (ADR 0056).
 *
 * <pre>
 * state      replica  suspended  left by
 * empty      no       no         a join, `pawl init`
 * running    yes      no         damage that the member's own files cannot repair
 * waiting    no       either     the KEK becoming available
 * suspended  no       yes        a join, `pawl recover`
 * rejoining  yes      yes        the cluster accepting the replica, `pawl recover`
 * </pre>
 *
 * <p>Transitions hold this object's lock. Queries do not, so probes respond during a transition.
 */
final class Supervisor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

  private final NodeResources node;
  private final DataDirectory directory;
  private final Consumer<RuntimeException> onFatal;
  private final InitService init;
  private final Router standbyRouter;
  private final RepairLimits repairs;

  private volatile Router router;
  private volatile @Nullable RunningMember replica;
  private volatile @Nullable SuspendedMember suspended;
  private volatile @Nullable Fault kekOutage;
  private volatile String joinProgress = "";
  private boolean closed;

  /**
   * @param onFatal called on a dedicated thread if the running member fails beyond repair
   */
  Supervisor(NodeResources node, Consumer<RuntimeException> onFatal) {
    this.node = node;
    this.directory = node.directory();
    this.onFatal = onFatal;
    this.repairs = new RepairLimits(node.settings().limits().probation(), node.scheduler()::nanos);
    this.init = new InitService(new ClusterSetup(node, this, new FirstMembers(node)));
    StandbyService standby =
        new StandbyService(this::refusal, () -> Optional.ofNullable(suspended));
    this.standbyRouter =
        new Router(
            new Pipeline(node.environment()),
            List.of(
                ConsoleFiles.routes(),
                VaultApi.ofStandby(standby),
                NativeApi.ofStandby(standby, init)),
            node.settings().originCheck(),
            response -> {});
    this.router = standbyRouter;
  }

  /** Returns the current routes. A failed replica's are withdrawn even before it has stopped. */
  Router router() {
    RunningMember running = replica;
    return running != null && running.failure().isDone() ? standbyRouter : router;
  }

  /** Observes whatever {@link #router} serves. */
  NodeObserver.Observation observe() {
    RunningMember running = replica;
    return running == null || router().equals(standbyRouter)
        ? new NodeObserver.Observation(
            List.of(String.valueOf(refusal().getMessage())), Optional.empty())
        : running.observe();
  }

  Optional<RunningMember> replica() {
    return Optional.ofNullable(replica);
  }

  Optional<SuspendedMember> suspended() {
    return Optional.ofNullable(suspended);
  }

  /** Whether the member was damaged so often that it must stay suspended. */
  boolean hasGivenUp() {
    return repairs.isExhausted();
  }

  void setJoinProgress(String progress) {
    joinProgress = progress;
  }

  /** Returns why this node does not serve requests. */
  Fault refusal() {
    Fault outage = kekOutage;
    if (outage != null) {
      return outage;
    }
    SuspendedMember member = suspended;
    if (member == null) {
      return directory.identity().filter(it -> it.accepted() || it.bootstrapper()).isPresent()
          ? ClusterError.MEMBER_SUSPENDED.fault("This member is restarting.")
          : ClusterError.NOT_INITIALIZED.fault(joinProgress);
    }
    return ClusterError.MEMBER_SUSPENDED.fault(
        hasGivenUp()
            ? "This member's data keeps being damaged. Replace its disk, and restart the node."
            : (member.reason() + " " + joinProgress).strip());
  }

  /** Starts the member stored in the data directory, or suspends it if it must not run. */
  synchronized void open() {
    MemberIdentity self = directory.identity().orElse(null);
    if (self == null) {
      return;
    }
    suspended = self.predecessor().map(it -> SuspendedMember.rejoining(node, it)).orElse(null);
    if (!directory.isCopy()) {
      start(self);
    } else if (suspended == null) {
      suspended = SuspendedMember.copied(node, self);
    }
  }

  /** Retries a start that failed for lack of the KEK. Returns false if there was none. */
  synchronized boolean retryStart() {
    boolean isWaiting = kekOutage != null && !closed;
    if (isWaiting) {
      start(directory.identity().orElseThrow());
    }
    return isWaiting;
  }

  /** Starts the first member of a new cluster, in place of any other. */
  synchronized void bootstrap(MemberIdentity first) {
    adopt(first);
    suspended = null;
    try {
      start(first);
    } catch (RuntimeException e) {
      onFatal.accept(e); // Fatal, because only a restart would retry the start.
      throw e;
    }
  }

  /**
   * Starts a new member in a peer's cluster, unless another transition came first.
   *
   * @param predecessor the suspended member for which the cluster was chosen
   */
  synchronized void join(MemberStatus peer, Optional<SuspendedMember> predecessor) {
    boolean hasMember = replica != null || kekOutage != null;
    if (closed || hasGivenUp() || hasMember || !suspended().equals(predecessor)) {
      return;
    }
    MemberIdentity next =
        directory
            .allocateMember(peer.cluster(), false)
            .withOrigin(peer.origin())
            .succeeding(predecessor.map(SuspendedMember::identity));
    adopt(next);
    joinProgress = "Joining cluster %s.".formatted(peer.cluster());
    start(next);
  }

  /** Replaces the reason that a suspended member reports, unless a transition came first. */
  synchronized void updateReason(SuspendedMember member, String reason) {
    if (member.equals(suspended)) {
      suspended = member.withReason(reason);
    }
  }

  /** Discards a member that was never accepted. Its predecessor, if any, stays suspended. */
  synchronized void abandonJoin(RunningMember joining) {
    if (joining.equals(replica)) {
      stop();
      if (suspended == null) {
        directory.clear();
      }
    }
  }

  /**
   * Records that the cluster counts a replica as a member, and deletes the data that is no longer
   * needed. Called periodically, and may wait for the log.
   */
  synchronized void onAccepted(RunningMember accepted) {
    if (!accepted.equals(replica)) {
      return;
    }
    MemberIdentity self = directory.identity().orElseThrow();
    directory.markAccepted(self);
    repairs.onHealthy();
    joinProgress = "";
    if (suspended != null) {
      LOG.info("This node has rejoined as {}.", self.id());
      router = accepted.router();
      suspended = null;
    }
    if (directory.filesOf(self).hasQuarantinedStore() && accepted.log().readBarrier().join()) {
      directory.filesOf(self).deleteQuarantinedStore();
    }
  }

  /** Creates the log before recording the member, so that a missing log always means data loss. */
  private void adopt(MemberIdentity member) {
    directory.logOf(member).create();
    directory.adopt(member);
  }

  private void start(MemberIdentity self) {
    OfflineLog log = directory.logOf(self);
    RunningMember started;
    try {
      if (log.isErased()) {
        throw LogError.LOG_DAMAGED.fault("%s is missing or empty.", log.directory());
      }
      started = RunningMember.open(self, node, init, () -> joinProgress);
    } catch (Fault fault) {
      if (fault.sentinel() == KekError.KEK_UNAVAILABLE) {
        awaitKek(fault);
        return;
      }
      kekOutage = null;
      if (!isDamage(fault)) {
        throw fault;
      }
      repair(self, fault, fault.sentinel() == StoreError.STORE_CORRUPTED);
      return;
    }
    replica = started;
    kekOutage = null;
    if (suspended == null) {
      router = started.router();
    }
    // Use a new thread: stopping a replica waits for its threads, which may include the caller.
    var unused =
        started
            .failure()
            .thenAcceptAsync(
                fault -> onFailure(started, fault),
                task -> new Thread(task, "pawl-supervisor").start());
  }

  private void awaitKek(Fault outage) {
    kekOutage = new Fault(outage.sentinel(), "Waiting for the KEK. " + outage.detail());
  }

  private void onFailure(RunningMember failed, Fault fault) {
    try {
      if (isDamage(fault) || fault.sentinel() == KekError.KEK_UNAVAILABLE) {
        stepAside(failed, fault);
      } else if (failed.equals(replica)) {
        onFatal.accept(fault);
      }
    } catch (RuntimeException e) {
      onFatal.accept(e);
    }
  }

  private synchronized void stepAside(RunningMember failed, Fault fault) {
    if (!failed.equals(replica)) {
      return;
    }
    try {
      stop();
    } catch (Fault e) {
      LOG.warn("The failed member did not stop cleanly.", e);
    }
    if (!isDamage(fault)) {
      // For example, the leader has sent a snapshot under a key that this member has never seen.
      awaitKek(fault);
      return;
    }
    repair(directory.identity().orElseThrow(), fault, Damage.isCheckedAtStartup(fault));
  }

  /**
   * Restarts a damaged member, which rebuilds a missing store from the snapshot and the log, and
   * replaces a corrupt snapshot or corrupt entries with a snapshot of the store. If that is not
   * possible, suspends it.
   *
   * @param mayRestart whether a restart could repair the damage
   */
  private void repair(MemberIdentity self, Fault damage, boolean mayRestart) {
    boolean isStore = damage.sentinel() == StoreError.STORE_CORRUPTED;
    if (mayRestart
        && (!isStore || directory.logOf(self).canRebuildStore())
        && repairs.tryLocalRepair()) {
      LOG.warn(
          "Repairing this member from its own files. {}: {}", damage.sentinel(), damage.detail());
      if (isStore) {
        directory.filesOf(self).quarantineStore(node.engine());
      }
      start(self);
      return;
    }
    repairs.onSuspended();
    joinProgress = "";
    if (suspended == null) {
      // The detail is for the server log only, because it may name a value.
      suspended = SuspendedMember.damaged(node, self, damage.sentinel());
    }
    LOG.error("{}: {} {}", damage.sentinel(), damage.detail(), refusal().detail());
  }

  /** Stops serving, and then stops the replica, which ends its leadership. */
  synchronized void stop() {
    router = standbyRouter;
    RunningMember running = replica;
    replica = null;
    try {
      if (running != null) {
        running.close();
      }
    } catch (Fault fault) {
      if (!isDamage(fault)) {
        throw fault;
      }
      LOG.warn("Found damage while stopping, which the next start repairs. {}", fault.detail());
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    stop();
  }
}
