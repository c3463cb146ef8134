// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.adapters.ratis.transport.MessageLimits.MAX_ENTRY_BYTES;
import static io.pawl.adapters.ratis.transport.MessageLimits.MAX_MESSAGE_BYTES;

import com.google.common.net.HostAndPort;
import io.pawl.adapters.ratis.disk.LogInspection;
import io.pawl.adapters.ratis.patches.RatisPatches;
import io.pawl.adapters.ratis.timing.Timeouts;
import io.pawl.ports.log.LogSettings;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/// Configures Ratis, with the reason for each departure from its defaults.
final class RatisProperties {
  /// After how many entries Ratis asks the state machine whether a snapshot is due.
  private static final long SNAPSHOT_CHECK_EVERY = 100;

  /// The minimum election timeout. The actual one is randomized, up to twice this value.
  private static final TimeDuration ELECTION_TIMEOUT = millis(600);

  private static final TimeDuration NEVER = TimeDuration.valueOf(365, TimeUnit.DAYS);

  private RatisProperties() {}

  static RaftProperties of(LogSettings settings) {
    RaftProperties properties = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(properties, List.of(settings.files().directory().toFile()));
    settings.bind().ifPresent(address -> listenOn(properties, address));
    RaftConfigKeys.Rpc.setType(
        properties, settings.bind().isPresent() ? RatisPatches.rpcType() : new StandaloneRpc());
    // An append carries up to 4 MiB of entries, and Ratis requires another 1 MiB of headroom.
    GrpcConfigKeys.setMessageSizeMax(properties, SizeInBytes.valueOf(MAX_MESSAGE_BYTES));
    RaftServerConfigKeys.Log.Appender.setBufferByteLimit(
        properties, SizeInBytes.valueOf(MAX_ENTRY_BYTES));
    // This pool only starts and closes the division. It keeps its thread, because a member may
    // have to close when no thread can be started.
    RaftServerConfigKeys.ThreadPool.setProxyCached(properties, false);
    RaftServerConfigKeys.ThreadPool.setProxySize(properties, 1);
    configureTimeouts(properties, /* isStandalone= */ settings.bind().isEmpty());
    configureLog(properties);
    configureSnapshots(properties, settings.snapshotEvery());
    return properties;
  }

  private static void listenOn(RaftProperties properties, HostAndPort address) {
    GrpcConfigKeys.Server.setHost(properties, address.getHost());
    GrpcConfigKeys.Server.setPort(properties, address.getPort());
  }

  private static void configureTimeouts(RaftProperties properties, boolean isStandalone) {
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, ELECTION_TIMEOUT);
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, ELECTION_TIMEOUT.multiply(2));
    // A standalone node has no leader to wait for, and no rival, so it elects itself at once.
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, millis(isStandalone ? 5 : 100));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
        properties, isStandalone ? millis(6) : ELECTION_TIMEOUT);
    // By default, Ratis silently closes a server that was paused for a minute, leaving a process
    // that still looks healthy.
    RaftServerConfigKeys.setCloseThreshold(properties, NEVER);
    // By default, a leader that lost its quorum cannot be reelected for ten seconds, even if it has
    // the only up-to-date log. The same setting makes a leader step down after a longer pause of
    // its JVM. A standalone node need not do that, because it cannot have been replaced.
    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
        properties, isStandalone ? NEVER : millis(1000));
    // By default, a leader soon contacts an unreachable follower only every five seconds, which
    // would delay one that has restarted. Each pair is a delay, and how many attempts use it.
    RaftServerConfigKeys.Log.Appender.setRetryPolicy(
        properties, "1ms,10, 100ms,600, 1s,1000000000");
    // By default, a joining node gets only three election timeouts to respond.
    RaftServerConfigKeys.setStagingTimeout(properties, millis(Timeouts.JOIN.toMillis()));
    // The state machine deduplicates retries, so Ratis need not cache replies.
    RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.ZERO);
  }

  private static void configureLog(RaftProperties properties) {
    // An entry must not commit until a quorum has synced it.
    RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, false);
    RaftServerConfigKeys.Log.setAsyncFlushEnabled(properties, false);
    RaftServerConfigKeys.Log.setForceSyncNum(properties, LogInspection.MAX_UNSYNCED_ENTRIES);
    // Makes Ratis wait for the MissingSyncHookPatch after it has synced the log, not before.
    RaftServerConfigKeys.Log.StateMachineData.setSync(properties, false);
    // Metadata entries would append and sync a second entry for every commit, only to make the next
    // startup slightly faster.
    RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
    // Let queued appends share an fsync. EarlyAckPatch holds back their acknowledgements until it
    // completes.
    RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
    // PatchedAppender paces the requests itself.
    RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
    // Refuse to start with a corrupted log. Harmless damage has already been repaired by then.
    RaftServerConfigKeys.Log.setCorruptionPolicy(
        properties, RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
    RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("8MB"));
    // Bound Ratis' memory to two closed segments plus the entries waiting to be written. Small
    // entries take five times as much space in memory as on disk. Older entries are read from disk
    // when a follower needs them.
    RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf("16MB"));
    RaftServerConfigKeys.Log.setQueueByteLimit(properties, SizeInBytes.valueOf("16MB"));
    // The smallest buffer that Ratis accepts: an entry, its length and its checksum.
    RaftServerConfigKeys.Log.setWriteBufferSize(
        properties, SizeInBytes.valueOf(MAX_ENTRY_BYTES + 2 * Integer.BYTES));
    RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("1MB"));
    // Purge entries even if an unreachable member still needs them. It will be sent a snapshot.
    RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
    // By default, Ratis skips a purge of fewer than 1024 entries.
    RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
  }

  private static void configureSnapshots(RaftProperties properties, long snapshotEvery) {
    RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, true);
    RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(
        properties, SizeInBytes.valueOf("1MB"));
    // A leader reconnects if no chunk is acknowledged for this long. The same timeout applies to
    // entries.
    GrpcConfigKeys.Server.setInstallSnapshotRequestTimeout(
        properties, millis(Timeouts.TRANSFER.toMillis()));
    RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
    // This is only a polling interval. The Snapshotter decides when a snapshot is due, because
    // large entries call for one sooner.
    RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(
        properties,
        snapshotEvery == LogSettings.AUTOMATIC_SNAPSHOTS
            ? SNAPSHOT_CHECK_EVERY
            : Math.min(snapshotEvery, SNAPSHOT_CHECK_EVERY));
    // A final snapshot would only delay shutdown, since the entries are in the log.
    RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
    RaftServerConfigKeys.Snapshot.setTriggerWhenRemoveEnabled(properties, false);
    // By default, Ratis ignores a request for a snapshot within 1024 entries of the last one.
    RaftServerConfigKeys.Snapshot.setCreationGap(properties, 1);
  }

  private static TimeDuration millis(long millis) {
    return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
  }
}
