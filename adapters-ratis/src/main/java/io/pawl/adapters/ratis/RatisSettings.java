// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.net.HostAndPort;
import io.pawl.adapters.ratis.patched.PatchedRpc;
import io.pawl.domain.Proposal;
import io.pawl.domain.Result;
import io.pawl.domain.key.ClusterId;
import io.pawl.ports.Member;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/**
 * How a member takes part in the log.
 *
 * @param isFounder whether this is the first member of the cluster. The others join it
 * @param folder the log, the votes and the snapshots of this member. Never copy it
 * @param snapshotEvery how many entries are applied between two snapshots, unless they are long
 * @param obstacle why this member must not be elected now, for example because it cannot unwrap its
 *     keys; empty if it may
 * @param tls accepts only certificates of members; null for connections without TLS
 * @param admission called on the leader for every proposal, local or relayed, before it is queued.
 *     A present result is returned instead of appending. Must neither block nor throw
 */
public record RatisSettings(
    Member self,
    boolean isFounder,
    Path folder,
    ClusterId cluster,
    long snapshotEvery,
    Supplier<Optional<String>> obstacle,
    @Nullable SSLContext tls,
    Function<Proposal, Optional<Result>> admission) {
  /** The longest entry that Ratis sends. A leader that appends a longer one steps down. */
  static final int ENTRY_MAX = 4 << 20;

  /** The longest gRPC message between members. */
  static final int MESSAGE_MAX = 8 << 20;

  private static final long SNAPSHOT_CHECK_EVERY = 100;

  /** The shortest time that a follower waits for a silent leader. The longest is twice that. */
  private static final TimeDuration ELECTION_TIMEOUT = millis(600);

  private static final TimeDuration NEVER = TimeDuration.valueOf(365, TimeUnit.DAYS);

  public RatisSettings {
    checkArgument(snapshotEvery > 0, "The number of entries between snapshots must be positive.");
  }

  /** The members with which this one begins. Later, its log has them. */
  RaftGroup group() {
    return RaftGroup.valueOf(groupId(cluster), isFounder ? List.of(peer(self)) : List.of());
  }

  static RaftGroupId groupId(ClusterId cluster) {
    return RaftGroupId.valueOf(new UUID(cluster.high(), cluster.low()));
  }

  /** Where Ratis keeps the log and the snapshots. */
  Path groupFolder() {
    return groupFolder(folder, cluster);
  }

  static Path groupFolder(Path folder, ClusterId cluster) {
    return folder.resolve(groupId(cluster).getUuid().toString());
  }

  RaftPeerId selfId() {
    return RaftPeerId.valueOf(self.id());
  }

  /** Ratis stores the address for callers, and does not use it itself. */
  static RaftPeer peer(Member member) {
    return RaftPeer.newBuilder()
        .setId(member.id())
        .setAddress(member.address())
        .setClientAddress(member.http())
        .build();
  }

  static Member member(RaftPeer peer) {
    return new Member(peer.getId().toString(), peer.getAddress(), peer.getClientAddress());
  }

  /** The settings of Ratis, with the reasons. */
  RaftProperties properties() {
    RaftProperties properties = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(properties, List.of(folder.toFile()));
    HostAndPort address = HostAndPort.fromString(self.address());
    GrpcConfigKeys.Server.setHost(properties, address.getHost());
    GrpcConfigKeys.Server.setPort(properties, address.getPort());
    RaftConfigKeys.Rpc.setType(properties, new PatchedRpc());
    // An appender sends up to four megabytes at once, and Ratis wants one more for the rest.
    GrpcConfigKeys.setMessageSizeMax(properties, SizeInBytes.valueOf(MESSAGE_MAX));
    RaftServerConfigKeys.Log.Appender.setBufferByteLimit(
        properties, SizeInBytes.valueOf(ENTRY_MAX));
    setTimes(properties);
    setLog(properties);
    setSnapshots(properties);
    return properties;
  }

  private static void setTimes(RaftProperties properties) {
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, ELECTION_TIMEOUT);
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, ELECTION_TIMEOUT.multiply(2));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, millis(100));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, ELECTION_TIMEOUT);
    // Ratis would close a member that was suspended for a minute, without a message, and the
    // process would still look alive. A leader that was suspended steps down anyway.
    RaftServerConfigKeys.setCloseThreshold(properties, NEVER);
    // Ratis would keep a leader that has lost the others from leading again for ten seconds, even
    // if only its log has everything. A leader that was suspended for longer than this steps down.
    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, millis(1000));
    // The replicated state recognizes retries.
    RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.ZERO);
  }

  private static void setLog(RaftProperties properties) {
    // An entry is committed when a majority has synced it.
    RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, false);
    RaftServerConfigKeys.Log.setAsyncFlushEnabled(properties, false);
    // No metadata entries: each commit would append and sync a second entry, only to make the next
    // start a little faster.
    RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
    // Waiting requests share a sync. FollowerAcks delays their acknowledgements until then.
    RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
    // ResendingAppender decides how long to wait between two requests.
    RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
    // Refuse a damaged log. LogStart has removed what a crash may leave at its end.
    RaftServerConfigKeys.Log.setCorruptionPolicy(
        properties, RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
    RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("8MB"));
    // What Ratis keeps in memory: two closed segments, and the entries that are not written yet.
    // Small entries take five times as much memory as space on the disk. Followers that lack older
    // entries get them from the disk.
    RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf("16MB"));
    RaftServerConfigKeys.Log.setQueueByteLimit(properties, SizeInBytes.valueOf("16MB"));
    RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("1MB"));
    // Purge the log even if a member that is down lacks these entries: it gets a snapshot.
    RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
    RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
  }

  private void setSnapshots(RaftProperties properties) {
    RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, true);
    RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(
        properties, SizeInBytes.valueOf("1MB"));
    RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
    // LogStateMachine decides whether a snapshot is due, because long entries need one earlier.
    RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(
        properties, Math.min(snapshotEvery, SNAPSHOT_CHECK_EVERY));
    // No snapshot on shutdown: it would delay the stop, and the log has the entries.
    RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
    RaftServerConfigKeys.Snapshot.setTriggerWhenRemoveEnabled(properties, false);
    RaftServerConfigKeys.Snapshot.setCreationGap(properties, 1);
  }

  private static TimeDuration millis(long millis) {
    return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
  }
}
