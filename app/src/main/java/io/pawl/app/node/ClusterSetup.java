// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import io.pawl.app.Features;
import io.pawl.app.api.ClusterApi;
import io.pawl.app.api.MemberStatus;
import io.pawl.app.api.MemberStatus.Origin;
import io.pawl.app.api.error.ClusterError;
import io.pawl.app.repair.Damage;
import io.pawl.app.replica.RaftCipher;
import io.pawl.app.replica.StoreApplier;
import io.pawl.app.replica.UnwrappedKeys;
import io.pawl.app.server.service.cluster.InitService;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.State;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.WriterRegistryStore;
import io.pawl.ports.error.KekError;
import io.pawl.ports.error.LogError;
import io.pawl.ports.error.StoreError;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes this node the first member of a new cluster: an empty one, one restored from a backup, or
 * one recovered from this node's own data (ADR 0055). Each operation holds the supervisor's lock,
 * so that it cannot interleave with a join or a repair.
 */
record ClusterSetup(NodeResources node, Supervisor supervisor, FirstMembers firstMembers)
    implements InitService.Initializer {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterSetup.class);

  /** Errors for which a recovery ignores the store. A wrong KEK still fails the log replay. */
  private static final Set<Sentinel> UNUSABLE_STORE =
      Set.of(LogError.SNAPSHOT_EMPTY, StoreError.STORE_UNSUPPORTED, KekError.KEK_MISMATCH);

  @Override
  public ClusterId initialize() {
    synchronized (supervisor) {
      requireNoCluster();
      MemberIdentity first = firstMembers.allocate();
      supervisor.bootstrap(first);
      return first.clusterId();
    }
  }

  @Override
  public ClusterId restore(boolean keepTokens, List<Command> amendments) {
    synchronized (supervisor) {
      requireNoCluster();
      return startFromBackup(firstMembers.allocate(), keepTokens, amendments);
    }
  }

  @Override
  public ClusterId recover(boolean force, Consumer<State> authorization) {
    synchronized (supervisor) {
      MemberIdentity previous =
          node.directory()
              .identity()
              .orElseThrow(() -> ClusterError.NOT_INITIALIZED.fault("This node has no data."))
              .original();
      Survey survey = surveyLostCluster();
      Optional<Origin> origin = Optional.empty();
      if (!force) {
        survey.requireLossless();
        origin = Optional.of(new Origin(previous.cluster(), survey.self().log().last()));
      }
      boolean wasRunning = supervisor.replica().isPresent();
      try {
        supervisor.stop();
        writeBackup(previous, force, authorization);
        return startFromBackup(
            firstMembers.allocate().withOrigin(origin), /* keepTokens= */ true, List.of());
      } catch (RuntimeException e) {
        if (wasRunning) {
          supervisor.open();
        }
        throw e;
      }
    }
  }

  /** Surveys this member's cluster. Refuses a recovery that would leave two live clusters. */
  private Survey surveyLostCluster() {
    Optional<RunningMember> replica = supervisor.replica();
    if (replica.isPresent() && replica.get().log().readBarrier().join()) {
      // Only a barrier proves that the leader is alive: members briefly remember a dead one.
      throw ClusterError.RECOVERY_REFUSED.fault("A quorum has just confirmed the leader.");
    }
    Survey survey =
        supervisor
            .suspended()
            .map(it -> Survey.take(node, it.status(), it.log().members()))
            .or(() -> replica.map(it -> Survey.take(node, it.status(), it.log().members())))
            .orElseThrow(supervisor::refusal)
            .join();
    survey.requireNotRecovered();
    // Each running member judges by its own configuration, which may be newer than this node's.
    for (MemberStatus running : survey.reachable().filter(it -> !it.isSuspended()).toList()) {
      List<ClusterApi.Member> members =
          node.peers()
              .members(running.member().clientAddress())
              .thenApply(ClusterApi.MemberList::members)
              .exceptionally(unreachable -> List.of())
              .join();
      Survey.requireMajorityLost(
          members.stream().map(it -> it.cluster().map(up -> it.toStatus())).toList());
    }
    return survey;
  }

  private ClusterId startFromBackup(
      MemberIdentity first, boolean keepTokens, List<Command> amendments) {
    try {
      firstMembers.writeSeed(first, keepTokens, amendments);
      firstMembers.build(first);
    } catch (RuntimeException e) {
      node.directory().discard(first);
      throw e;
    }
    supervisor.bootstrap(first);
    return first.clusterId();
  }

  /** Checks that neither this node nor any reachable {@code --join} node belongs to a cluster. */
  private void requireNoCluster() {
    requireEmpty();
    List<MemberStatus> others = node.peers().statuses(node.settings().otherNodes()).join();
    if (!others.isEmpty()) {
      MemberStatus other = others.get(0);
      throw ClusterError.ALREADY_INITIALIZED.fault(
          "%s belongs to cluster %s.", other.member().clientAddress(), other.cluster());
    }
  }

  private void requireEmpty() {
    Optional<MemberIdentity> existing = node.directory().identity();
    if (existing.isPresent()) {
      throw ClusterError.ALREADY_INITIALIZED.fault(
          "This node belongs to cluster %s.", existing.get().cluster());
    }
  }

  /** Writes a chunk of the backup that {@link #restore} reads. Offset 0 starts a new upload. */
  @Override
  public void receiveBackup(long offset, Bytes chunk) {
    synchronized (supervisor) {
      requireEmpty();
      firstMembers.writeChunk(offset, chunk);
    }
  }

  /**
   * Writes a backup of a stopped member, including the entries that are only in its log. They are
   * replayed into a scratch store: some may be uncommitted, and must not reach the member's own
   * store in case the recovery does not go ahead.
   *
   * @param force whether to keep the entries before any damage in the log, instead of failing
   * @param authorization checks the caller against the replayed state. After a crash, the store
   *     alone may be missing a revocation
   */
  private void writeBackup(MemberIdentity member, boolean force, Consumer<State> authorization) {
    DataDirectory directory = node.directory();
    MemberIdentity scratch = directory.allocateMember(member.clusterId(), false);
    try (WriterRegistryStore replayed = node.openStore(scratch);
        UnwrappedKeys keys = new UnwrappedKeys(node.kek(), new Keystore(member.clusterId()))) {
      StoreApplier replay =
          new StoreApplier(Features.CATALOG, member.clusterId(), replayed, node.kek()::unwrap);
      if (exportStore(member)) {
        replay.readSnapshot(directory.source());
      }
      directory.deleteSource();
      boolean isComplete = true;
      RaftCipher cipher = RaftCipher.of(Features.CATALOG, keys, Features.CATALOG.state(replayed));
      try {
        directory.logOf(member).replay(replay, cipher);
      } catch (Fault fault) {
        if (!force || !Damage.isDamage(fault) || replay.applied().index() == 0) {
          throw fault;
        }
        LOG.warn("Recovering only up to entry {}. {}", replay.applied().index(), fault.detail());
        isComplete = false;
      }
      new MemberStore(node, member).requireNotAheadOf(replay.applied().index());
      State state = Features.CATALOG.state(replayed);
      authorization.accept(state);
      var unused = replay.writeSnapshot(directory.source());
      if (!isComplete) {
        directory.disown(member);
        LOG.warn(
            "The entries that were not recovered remain in {}. Delete that directory when you no longer need them.",
            directory.filesOf(member).home());
      }
    } finally {
      directory.discard(scratch);
    }
  }

  /**
   * Writes a stopped member's store to the backup file. Returns false if the store is empty or
   * unusable, in which case the state has to come from the member's snapshot and log.
   */
  private boolean exportStore(MemberIdentity member) {
    try (WriterRegistryStore store = node.openStore(member)) {
      var unused =
          new StoreApplier(Features.CATALOG, member.clusterId(), store, node.kek()::unwrap)
              .writeSnapshot(node.directory().source());
      return true;
    } catch (Fault fault) {
      if (UNUSABLE_STORE.contains(fault.sentinel()) || Damage.isDamage(fault)) {
        return false;
      }
      throw fault;
    }
  }
}
