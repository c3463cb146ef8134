// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import io.pawl.app.api.error.ClusterError;
import io.pawl.app.infra.DiskFaults;
import io.pawl.app.replica.SnapshotFile;
import io.pawl.app.server.service.cluster.RestoreService;
import io.pawl.app.server.state.succession.Predecessors;
import io.pawl.app.server.state.succession.Succession;
import io.pawl.app.server.state.succession.SuccessionSlice;
import io.pawl.app.server.state.succession.Successor;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.RequestId;
import io.pawl.domain.log.Result;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the first member of a restored cluster next to the running member, until the handover (ADR
 * 0081). After a crash, the old cluster's state alone decides whether it is started or deleted.
 */
final class RestoreStage implements RestoreService.Stage {
  private static final Logger LOG = LoggerFactory.getLogger(RestoreStage.class);

  /** The timeout between two steps of a restore. It allows for downloading the current state. */
  private static final Duration MAX_IDLE = Duration.ofHours(1);

  private final NodeResources node;
  private final FirstMembers firstMembers;
  private final Object transitions;

  /** A prepared member that no proposed handover names, so it is safe to delete. */
  private Optional<MemberIdentity> unclaimed = Optional.empty();

  /** The member that a handover may name. Only {@link #discardIfAbandoned} deletes it. */
  private Optional<MemberIdentity> claimed = Optional.empty();

  private long expiresAtNanos;

  /**
   * @param transitions the lock under which the node changes its member. Callers of the
   *     package-private methods hold it
   */
  RestoreStage(NodeResources node, Object transitions) {
    this.node = node;
    this.firstMembers = new FirstMembers(node);
    this.transitions = transitions;
    this.expiresAtNanos = node.scheduler().nanos();
  }

  @Override
  public void receive(long offset, Bytes part) {
    synchronized (transitions) {
      keepAlive();
      unclaimed.ifPresent(node.directory()::discard);
      unclaimed = Optional.empty();
      firstMembers.writeChunk(offset, part);
    }
  }

  @Override
  public Successor prepare(HashCode upload, boolean keepTokens, long seenRevision) {
    synchronized (transitions) {
      requireUpload(upload);
      // Mark the current member as accepted now. Doing so later would delete the prepared member.
      node.directory().identity().ifPresent(node.directory()::markAccepted);
      MemberIdentity first = firstMembers.allocate();
      try {
        // Check the hash again: an attacker with disk access may have swapped in another backup.
        if (!firstMembers.writeSeed(first, keepTokens, seenRevision).equals(upload)) {
          throw interrupted();
        }
      } catch (RuntimeException e) {
        node.directory().discard(first);
        node.directory().deleteSource();
        throw e;
      }
      LOG.info(
          "Prepared cluster {} from a backup. Nothing changes until the restore is committed.",
          first.cluster());
      unclaimed = Optional.of(first);
      keepAlive();
      return new Successor(first.clusterId(), first.id());
    }
  }

  private void requireUpload(HashCode expected) {
    Path file = node.directory().source();
    try {
      if (Files.notExists(file)
          || !MoreFiles.asByteSource(file).hash(Hashing.sha256()).equals(expected)) {
        throw interrupted();
      }
    } catch (IOException e) {
      throw DiskFaults.unavailable(file, e);
    }
  }

  @Override
  public Successor claim(ClusterId prepared) {
    synchronized (transitions) {
      if (unclaimed.filter(it -> it.clusterId().equals(prepared)).isPresent()) {
        // Verify the seed now, because after the handover there is no cluster to fall back on.
        var unused =
            SnapshotFile.verify(
                node.directory().filesOf(unclaimed.orElseThrow()).seed(), node.kek()::unwrap);
        claimed = unclaimed;
        unclaimed = Optional.empty();
      }
      keepAlive();
      return claimed
          .filter(it -> it.clusterId().equals(prepared))
          .map(it -> new Successor(prepared, it.id()))
          .filter(it -> node.directory().firstMemberOf(it).isPresent())
          .orElseThrow(RestoreStage::interrupted);
    }
  }

  private static Fault interrupted() {
    return ClusterError.RESTORE_INTERRUPTED.fault(
        "This member has restarted, or has received another backup since.");
  }

  private void keepAlive() {
    expiresAtNanos = node.scheduler().nanos() + MAX_IDLE.toNanos();
  }

  /** Builds the successor of a member that has applied the handover. */
  void takeOver(MemberIdentity first, RunningMember old) {
    Predecessors predecessors =
        SuccessionSlice.predecessors(old.state())
            .followedBy(
                old.status().cluster(), old.log().members().stream().map(Member::node).toList());
    // Keep the current cluster version: the backup may predate an upgrade of the data directories.
    Command upgrade = new Command.Upgrade(old.state().clusterVersion(), List.of());
    firstMembers.build(first, List.of(upgrade, new Succession.TakeOver(predecessors)));
  }

  /** Frees the disk space of a restore that its client has given up, or that a crash has ended. */
  void discardIfAbandoned(RunningMember running) {
    if (node.scheduler().nanos() - expiresAtNanos < 0) {
      return;
    }
    node.directory().deleteSource();
    if (node.directory().hasOtherMembers() && rulesOutHandover(running)) {
      LOG.warn(
          "Deleting the files of a restore or recovery that was never committed. The state is unchanged.");
      node.directory().deleteOtherMembers(node.directory().identity().orElseThrow());
    }
  }

  /**
   * Commits an {@code Abandon}, and returns whether a handover is now impossible. Any handover in
   * flight is either applied before that entry, or refused.
   */
  private boolean rulesOutHandover(RunningMember running) {
    // A member that is still replaying its log does not know the cluster version yet.
    if (!running.log().readBarrier().join()) {
      return false;
    }
    if (ClusterVersion.V2.isAfter(running.state().clusterVersion())) {
      return true;
    }
    RequestId id = node.environment().entropy().requestId(running.state().revision());
    return running.log().propose(new Proposal(id, new Succession.Abandon())).join()
            instanceof Result.Done
        && running.log().readBarrier().join()
        && running.successor().isEmpty();
  }
}
