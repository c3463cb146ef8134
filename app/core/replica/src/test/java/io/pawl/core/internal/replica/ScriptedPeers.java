// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.LogPosition;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.log.ReplicatedLog;
import io.pawl.ports.peers.DiskSpace;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Peers;
import java.net.ConnectException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/// What three members respond to direct queries. A test changes their fields.
public final class ScriptedPeers implements Peers {
  public final Peer n1 = new Peer(ScriptedLog.SELF);
  public final Peer n2 = new Peer(new RaftMember("n2-1", "127.0.0.1:3", "127.0.0.1:4"));
  public final Peer n3 = new Peer(new RaftMember("n3-1", "127.0.0.1:5", "127.0.0.1:6"));
  public final List<Peer> all = List.of(n1, n2, n3);

  /// Whichever node listens at a member's address.
  public static final class Peer {
    public RaftMember member;
    public boolean isUp = true;

    /// The node responds only once this has completed.
    public CompletableFuture<?> delay = CompletableFuture.completedFuture(null);

    public MemberRole role = MemberRole.FOLLOWER;
    public long committed = 1;
    public Optional<String> notReadyReason = Optional.empty();
    public ClusterVersion supported = ClusterVersion.SUPPORTED;
    public List<Kek> keks = List.of(TestStates.KEK);
    public DiskSpace disk = new DiskSpace(1, 0);
    public long nextSnapshotBytes;
    public Optional<String> writesRefused = Optional.empty();
    public long revision;
    public Optional<Long> digest = Optional.empty();
    public Predicate<DekId> needsKey = key -> false;
    public Runnable onErasureCheck = () -> {};
    public Runnable onErasure = () -> {};
    public Runnable onCompaction = () -> {};

    Peer(RaftMember member) {
      this.member = member;
    }

    public MemberStatus status() {
      return new MemberStatus(
          member,
          TestStates.CLUSTER,
          new ReplicatedLog.Status(role, 1, 1, committed, new LogPosition(1, committed)),
          Optional.empty(),
          revision,
          "memory",
          new MemberStatus.Versions("test", supported, ClusterVersion.INITIAL),
          "memory",
          keks.stream().map(Kek::id).toList(),
          notReadyReason,
          Optional.empty(),
          disk,
          writesRefused,
          List.of(),
          Optional.empty(),
          Optional.empty(),
          nextSnapshotBytes);
    }
  }

  @Override
  public CompletableFuture<MemberStatus> status(RaftMember member) {
    return reach(member).thenApply(Peer::status);
  }

  @Override
  public CompletableFuture<Optional<Long>> digest(RaftMember member, long index) {
    return reach(member).thenApply(peer -> peer.digest);
  }

  @Override
  public CompletableFuture<?> compact(RaftMember member) {
    return reach(member).thenAccept(peer -> peer.onCompaction.run());
  }

  @Override
  public CompletableFuture<?> erase(RaftMember member) {
    return reach(member).thenAccept(peer -> peer.onErasure.run());
  }

  @Override
  public CompletableFuture<?> checkErasure(RaftMember member) {
    return reach(member).thenAccept(peer -> peer.onErasureCheck.run());
  }

  @Override
  public CompletableFuture<Boolean> needsKey(RaftMember member, DekId key) {
    return reach(member).thenApply(peer -> peer.needsKey.test(key));
  }

  @Override
  public String url(RaftMember member) {
    return member.httpAddress();
  }

  private CompletableFuture<Peer> reach(RaftMember member) {
    return all.stream()
        .filter(peer -> peer.isUp && peer.member.address().equals(member.address()))
        .findFirst()
        .map(peer -> peer.delay.thenApply(_ -> peer))
        .orElseGet(() -> failedFuture(new ConnectException()));
  }
}
