// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.stream.Collectors.joining;

import io.pawl.adapters.ratis.RatisLog;
import io.pawl.app.client.Api;
import io.pawl.app.node.DataDirectory.MemberIdentity;
import io.pawl.app.replica.StoreApplier;
import io.pawl.app.service.keys.Keys;
import io.pawl.app.service.keys.RaftCipher;
import io.pawl.domain.State;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.DiskSpace;
import io.pawl.ports.MemberStatus;
import io.pawl.ports.WriterRegistryStore;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** The checks and preparations for initializing a cluster: empty, from a backup, or by recovery. */
record ClusterSetup(NodeResources node) {
  /** Checks that neither this node nor any reachable {@code --join} node belongs to a cluster. */
  void requireNoCluster() {
    requireEmpty();
    for (String address : node.settings().otherNodes()) {
      try {
        MemberStatus status = node.peers().status(address).join();
        throw new Fault(
            Sentinel.ALREADY_INITIALIZED,
            "%s belongs to cluster %s.".formatted(address, status.cluster()));
      } catch (CompletionException unreachable) {
        // That node is down, or does not belong to a cluster.
      }
    }
  }

  private void requireEmpty() {
    Optional<MemberIdentity> existing = node.directory().identity();
    if (existing.isPresent()) {
      throw new Fault(
          Sentinel.ALREADY_INITIALIZED,
          "This node belongs to cluster %s.".formatted(existing.get().cluster()));
    }
  }

  /**
   * Refuses a recovery while the old cluster can still elect a leader. Having no leader is not
   * enough, because that is also true during every election.
   *
   * @param members the status of each member; empty for one that is unreachable
   */
  static void requireMajorityLost(List<Optional<MemberStatus>> members) {
    List<MemberStatus> running = members.stream().flatMap(Optional::stream).toList();
    boolean hasCandidate = running.stream().anyMatch(member -> member.notReadyReason().isEmpty());
    if (2 * running.size() > members.size() && hasCandidate) {
      String names = running.stream().map(it -> it.member().node()).collect(joining(", "));
      throw new Fault(
          Sentinel.RECOVERY_REFUSED, "A majority of the members is running: %s.".formatted(names));
    }
  }

  /**
   * The same check for a copied data directory. Its member is not running, so this queries the
   * {@code --join} nodes.
   */
  void requireMajorityLost(MemberIdentity member) {
    for (String address : node.settings().otherNodes()) {
      List<Api.Member> members =
          node.peers()
              .members(address)
              .thenApply(Api.MemberList::members)
              .exceptionally(unreachable -> List.of())
              .join();
      requireMajorityLost(
          members.stream()
              .map(
                  other ->
                      other
                          .cluster()
                          .filter(member.cluster()::equals)
                          .map(same -> other.toStatus()))
              .toList());
    }
  }

  /**
   * Writes a chunk of the backup that {@link #restoreBackup} reads. Offset 0 starts a new upload.
   */
  void receiveBackup(long offset, Bytes chunk) {
    requireEmpty();
    Path file = node.directory().backup();
    try (RandomAccessFile backup = new RandomAccessFile(file.toFile(), "rw")) {
      checkArgument(
          offset >= 0 && offset <= backup.length(),
          "Invalid offset %s. The next chunk starts at %s.",
          offset,
          backup.length());
      backup.setLength(offset);
      DiskSpace space = node.diskSpace();
      if (space.isBelowReserve()) {
        backup.setLength(0);
        throw new Fault(
            Sentinel.DISK_SPACE_LOW,
            "The backup does not fit: this node has %s bytes of free disk space and reserves %s."
                .formatted(space.free(), space.reserve()));
      }
      backup.seek(offset);
      backup.write(chunk.toArray());
    } catch (IOException e) {
      throw new Fault(Sentinel.STORE_UNAVAILABLE, "%s: %s.".formatted(file, e), e);
    }
  }

  /**
   * Writes a backup of a stopped member, including the entries that are only in its log. They are
   * replayed into a scratch store: some may be uncommitted, and must not reach the member's own
   * store in case the recovery does not go ahead.
   *
   * @param authorization checks the caller against the replayed state. After a crash, the store
   *     alone may be missing a revocation
   */
  void writeBackup(MemberIdentity member, Consumer<State> authorization) {
    DataDirectory directory = node.directory();
    MemberIdentity scratch = directory.allocateMember(member.clusterId(), false);
    try (WriterRegistryStore own = node.openStore(member);
        WriterRegistryStore replayed = node.openStore(scratch);
        Keys keys = new Keys(node.kek(), new Keystore(member.clusterId()))) {
      StoreApplier source = new StoreApplier(member.clusterId(), own, node.kek()::unwrap);
      StoreApplier replay = new StoreApplier(member.clusterId(), replayed, node.kek()::unwrap);
      if (source.applied().index() > 0) {
        var unused = source.writeSnapshot(directory.backup());
        replay.readSnapshot(directory.backup());
        Files.delete(directory.backup());
      }
      RaftCipher cipher = new RaftCipher(keys, () -> new State(replayed).keys().ring());
      RatisLog.replay(directory.log(member), member.clusterId(), replay, cipher);
      authorization.accept(new State(replayed));
      var unused = replay.writeSnapshot(directory.backup());
    } catch (IOException e) {
      throw new Fault(Sentinel.STORE_UNAVAILABLE, "%s: %s.".formatted(directory.backup(), e), e);
    } finally {
      directory.discard(scratch);
    }
  }

  /** Restores the uploaded or locally written backup into the new member's store. */
  void restoreBackup(MemberIdentity firstMember, boolean keepTokens) {
    DataDirectory directory = node.directory();
    try (WriterRegistryStore store = node.openStore(firstMember);
        Keys keys = new Keys(node.kek(), new Keystore(firstMember.clusterId()))) {
      new StoreApplier(firstMember.clusterId(), store, keys::find)
          .restore(
              directory.backup(),
              keepTokens,
              () -> node.keyGenerator(keys).bootstrap(new State(store)));
      keys.load(new State(store).keys().ring().orElseThrow());
      Files.delete(directory.backup());
    } catch (IOException e) {
      throw new Fault(Sentinel.STORE_UNAVAILABLE, "%s: %s.".formatted(directory.backup(), e), e);
    }
  }
}
