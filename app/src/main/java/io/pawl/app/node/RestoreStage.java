// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import io.pawl.adapters.ratis.RatisLog;
import io.pawl.app.Features;
import io.pawl.app.api.DiskSpace;
import io.pawl.app.infra.DiskFaults;
import io.pawl.app.replica.SnapshotFile;
import io.pawl.app.replica.StoreApplier;
import io.pawl.app.replica.UnwrappedKeys;
import io.pawl.app.server.service.cluster.RestoreService;
import io.pawl.app.server.state.succession.Predecessors;
import io.pawl.app.server.state.succession.Succession;
import io.pawl.app.server.state.succession.SuccessionSlice;
import io.pawl.app.server.state.succession.Successor;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.RequestId;
import io.pawl.domain.log.Result;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.KeyTable;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.Member;
import io.pawl.ports.WriterRegistryStore;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the first member of a cluster from a backup. If a member is running, the new one waits
 * next to it for the handover (ADR 0081). After a crash, the old cluster's state alone decides
 * whether it is started or deleted.
 */
final class RestoreStage implements RestoreService.Stage {
  private static final Logger LOG = LoggerFactory.getLogger(RestoreStage.class);

  /** Between two steps, the client downloads the current state. */
  private static final Duration MAX_IDLE = Duration.ofHours(1);

  /** Binds the tags of a scratch store to an id that no cluster has. */
  private static final ClusterId NO_CLUSTER = new ClusterId(0, 0);

  private final NodeResources node;
  private final Object transitions;

  /** Prepared, but never proposed, so it is safe to delete. */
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
    this.transitions = transitions;
    this.expiresAtNanos = node.scheduler().nanos();
  }

  @Override
  public void receive(long offset, Bytes part) {
    synchronized (transitions) {
      keepAlive();
      unclaimed.ifPresent(node.directory()::discard);
      unclaimed = Optional.empty();
      writeChunk(offset, part);
    }
  }

  @Override
  public Successor prepare(HashCode upload, boolean keepTokens, long seenRevision) {
    synchronized (transitions) {
      requireUpload(upload);
      // Recording the acceptance deletes all other members, so it must not come later.
      node.directory().identity().ifPresent(node.directory()::markAccepted);
      MemberIdentity first = allocateFirstMember();
      try {
        writeSeed(first, keepTokens, seenRevision);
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
        // After the handover, there would be no cluster left to fall back on.
        var unused =
            SnapshotFile.verify(node.directory().seed(unclaimed.orElseThrow()), node.kek()::unwrap);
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
    return new Fault(
        Sentinel.RESTORE_INTERRUPTED,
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
    // The backup may predate an upgrade that the members' data directories have been through.
    Command upgrade = new Command.Upgrade(old.state().clusterVersion(), List.of());
    build(first, List.of(upgrade, new Succession.TakeOver(predecessors)));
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

  /** A handover that has been proposed is either applied before this entry, or refused. */
  private boolean rulesOutHandover(RunningMember running) {
    if (ClusterVersion.V2.isAfter(running.state().clusterVersion())) {
      return true;
    }
    RequestId id = node.environment().entropy().requestId(running.state().revision());
    return running.log().propose(new Proposal(id, new Succession.Abandon())).join()
            instanceof Result.Done
        && running.log().readBarrier().join()
        && running.successor().isEmpty();
  }

  MemberIdentity allocateFirstMember() {
    long random = node.environment().entropy().nextBytes(Long.BYTES).getLong();
    return node.directory()
        .allocateMember(ClusterId.initializedBy(node.settings().name().value(), random), true);
  }

  void writeChunk(long offset, Bytes chunk) {
    Path file = node.directory().source();
    try (FileChannel backup =
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
      checkArgument(
          offset >= 0 && offset <= backup.size(),
          "Invalid offset %s. The next chunk starts at %s.",
          offset,
          backup.size());
      backup.truncate(offset);
      DiskSpace space = node.diskSpace();
      if (space.isBelowReserve()) {
        backup.truncate(0);
        throw new Fault(
            Sentinel.DISK_SPACE_LOW,
            "The backup does not fit: this node has %s bytes of free disk space and reserves %s."
                .formatted(space.free(), space.reserve()));
      }
      Channels.newOutputStream(backup.position(offset)).write(chunk.toArray());
    } catch (IOException e) {
      throw DiskFaults.unavailable(file, e);
    }
  }

  /**
   * Turns the uploaded or locally written backup into the first snapshot of a new cluster. This
   * uses a scratch store: if the dropped tokens had ever had valid tags in the member's own,
   * someone with access to the disk could put them back.
   */
  void writeSeed(MemberIdentity first, boolean keepTokens, long seenRevision) {
    ClusterId cluster = first.clusterId();
    Path file = node.directory().source();
    MemberIdentity scratch = node.directory().allocateMember(NO_CLUSTER, false);
    try (WriterRegistryStore store = node.openStore(scratch);
        UnwrappedKeys keys = new UnwrappedKeys(node.kek(), new Keystore(cluster))) {
      State state = Features.CATALOG.state(store);
      StoreApplier applier = new StoreApplier(Features.CATALOG, cluster, store, keys::find);
      applier.restore(
          file, keepTokens, seenRevision, () -> node.keyGenerator(keys).bootstrap(state));
      keys.load(KeyTable.ring(state).orElseThrow());
      var unused = applier.writeSnapshot(file);
    } finally {
      node.directory().discard(scratch);
    }
    node.directory().moveSourceToSeed(first);
  }

  /**
   * Builds a member's store and log from its seed, which stays unchanged so that this can be
   * repeated.
   */
  void build(MemberIdentity first, List<Command> amendments) {
    node.directory().resetToSeed(first, node.engine());
    try (WriterRegistryStore store = node.openStore(first)) {
      StoreApplier applier =
          new StoreApplier(Features.CATALOG, first.clusterId(), store, node.kek()::unwrap);
      applier.readSnapshot(node.directory().seed(first));
      applier.amendRestored(amendments);
      RatisLog.createAfter(applier, node.directory().log(first), first.clusterId());
    }
  }
}
