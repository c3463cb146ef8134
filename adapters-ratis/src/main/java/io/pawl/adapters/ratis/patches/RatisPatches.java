// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches;

import io.pawl.adapters.ratis.disk.SyncMarkWriter;
import io.pawl.adapters.ratis.patches.election.FailedTransferPatch;
import io.pawl.adapters.ratis.patches.election.SlowVotePatch;
import io.pawl.adapters.ratis.patches.election.SoloElectionPatch;
import io.pawl.adapters.ratis.patches.log.BlockedStatusPatch;
import io.pawl.adapters.ratis.patches.log.MissingAppendHookPatch;
import io.pawl.adapters.ratis.patches.log.MissingSyncHookPatch;
import io.pawl.adapters.ratis.patches.log.PatchedLog;
import io.pawl.adapters.ratis.patches.log.UnpurgedSegmentPatch;
import io.pawl.adapters.ratis.patches.reflection.RatisRelease;
import io.pawl.adapters.ratis.patches.replication.SlowHeartbeatPatch;
import io.pawl.adapters.ratis.patches.replication.StaleReadPatch;
import io.pawl.adapters.ratis.patches.runtime.DeadThreadPatch;
import io.pawl.adapters.ratis.patches.runtime.IncompleteShutdownPatch;
import io.pawl.adapters.ratis.patches.runtime.LingeringThreadsPatch;
import io.pawl.adapters.ratis.patches.runtime.SharedThreads;
import io.pawl.adapters.ratis.patches.runtime.SystemExitPatch;
import io.pawl.adapters.ratis.patches.runtime.UnsafeAccess;
import io.pawl.adapters.ratis.patches.runtime.WallClockPatch;
import io.pawl.adapters.ratis.patches.runtime.WrongClassLoaderPatch;
import io.pawl.adapters.ratis.patches.updater.HangingShutdownPatch;
import io.pawl.adapters.ratis.patches.updater.LostReloadPatch;
import io.pawl.adapters.ratis.patches.updater.LostWakeupPatch;
import io.pawl.adapters.ratis.patches.updater.RedeliveryPatch;
import io.pawl.adapters.ratis.replication.Followers;
import io.pawl.adapters.ratis.transport.NetworkThreads;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.log.LogSettings;
import io.pawl.ports.support.FileIdentity;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.jspecify.annotations.Nullable;

/// The adapter's only way to the patches. Read its methods as if Ratis provided them: nothing
/// behind them is needed to understand the adapter.
///
/// An instance patches one member's server. The static methods need no state of their own. A
/// *division* is the part of a Ratis server that serves one Raft group, and a member has only one.
public final class RatisPatches {
  private final LogSettings settings;
  private final DeadThreadPatch deadThread;
  private final StaleReadPatch staleRead = new StaleReadPatch();
  private final BlockedStatusPatch blockedStatus = new BlockedStatusPatch();

  public RatisPatches(LogSettings settings) {
    this.settings = settings;
    this.deadThread = new DeadThreadPatch(settings.self().id());
  }

  // Installing the patches, in the order of the calls.

  /// Must be called before any other use of Ratis. Works with any release.
  public static void prepareJvm() {
    WrongClassLoaderPatch.pin();
    SystemExitPatch.install();
  }

  /// Checks that the patches support this release of Ratis and this JVM, and patches what all Ratis
  /// servers in the JVM share.
  ///
  /// @throws Fault `LOG_UNSUPPORTED` if the patches were not written for this release, or the JVM
  ///   denies an operation that they or Ratis need
  public static void checkAndPatchJvm() {
    RatisRelease.check();
    UnsafeAccess.check();
    WallClockPatch.install();
    LingeringThreadsPatch.endPromptly();
  }

  /// Keeps the threads that all logs share, until the result is closed.
  public static AutoCloseable retainSharedThreads() {
    return SharedThreads.retain();
  }

  /// Returns the patched gRPC transport. A server that uses it needs [#rpcParameters].
  public static RpcType rpcType() {
    return new PatchedRpc();
  }

  /// Returns the parameters to build the server with.
  ///
  /// @param services registers additional gRPC services on the member port
  /// @param notReadyReason the reason why this member cannot lead, or empty if it can
  public Parameters rpcParameters(
      NetworkThreads network,
      Consumer<NettyServerBuilder> services,
      Supplier<Optional<String>> notReadyReason) {
    return new PatchedRpc.Dependencies(staleRead, notReadyReason, settings.tls(), network, services)
        .parameters();
  }

  /// Returns the group to build the server with. The log fails if a vital thread in it dies.
  public ThreadGroup threadGroup() {
    return deadThread;
  }

  /// Patches a division that has been built, but has not started yet.
  ///
  /// @param directory the log's directory. If it is moved or replaced, every change fails
  /// @param commitLimit supplies the last index that this member may commit
  /// @param onOpen called once Ratis has read the log, and before it votes or stands for election.
  ///   If it throws, the server does not start
  public void install(
      RaftServer.Division division,
      FileIdentity directory,
      LongSupplier commitLimit,
      Consumer<RaftLog> onOpen) {
    deadThread.watch(division);
    HangingShutdownPatch.install(division);
    LostWakeupPatch.installInUpdater(division);
    RedeliveryPatch.install(division);
    SlowHeartbeatPatch.install(division);
    SlowVotePatch.install(division);
    PatchedLog.install(division, directory, commitLimit, blockedStatus, onOpen);
  }

  /// Closes the division's server, whether or not it has started.
  public void close(RaftServer.Division division) throws IOException {
    try {
      IncompleteShutdownPatch.close(division);
    } finally {
      deadThread.unwatch();
    }
  }

  // For the state machine.

  /// Wraps a transaction, so that the log stores `replace(entry)` instead of its entry. The
  /// function runs once the entry has its term and index.
  public static TransactionContext storingAs(
      TransactionContext transaction, UnaryOperator<LogEntryProto> replace) {
    return MissingAppendHookPatch.wrap(transaction, replace);
  }

  /// Returns a data API through which Ratis reports its syncs and truncations.
  public static StateMachine.DataApi reportingSyncsTo(SyncMarkWriter mark) {
    return new MissingSyncHookPatch(mark);
  }

  /// Returns the last index that Ratis has delivered to the state machine. Never blocks.
  public static long deliveredIndex(RaftServer.Division division) {
    return RedeliveryPatch.deliveredIndex(division);
  }

  /// Returns whether Ratis has yet to load the last snapshot that it installed.
  public static boolean isLoadingSnapshot(RaftServer.Division division) {
    return LostReloadPatch.isPending(division);
  }

  // The log.

  /// Returns the log's last entry, or null if it is empty. Never blocks.
  public @Nullable TermIndex lastEntry() {
    return blockedStatus.lastEntry();
  }

  /// Returns whether an entry or an overdue vote is waiting for the disk. Never blocks.
  ///
  /// A vote counts only once it is overdue. If every vote counted, a candidate could become
  /// ineligible just by storing its vote for itself.
  public boolean isWaitingForDisk(RaftServer.Division division) {
    return blockedStatus.isWaitingForDisk(division.getRaftLog())
        || SlowVotePatch.of(division).orElseThrow().isWriteOverdue();
  }

  /// Closes the open segment so that it can be purged, and returns the log's last index.
  public static long closeOpenSegment(RaftServer.Division division) throws IOException {
    return UnpurgedSegmentPatch.close(division.getRaftLog());
  }

  // The leader.

  public Followers followers() {
    return staleRead;
  }

  /// Starts a leadership transfer. The leader refuses writes until the result completes.
  public static CompletableFuture<?> transferLeadership(
      RaftServer.Division division, TransferLeadershipRequest request) throws IOException {
    return FailedTransferPatch.transfer(division, request);
  }

  /// Returns whether a term is reserved for a member that is alone (ADR 0087).
  public static boolean isSoloTerm(long term) {
    return SoloElectionPatch.isSolo(term);
  }

  /// Returns whether this member was elected alone, and now leads other members.
  public static boolean needsReelection(RaftServer.Division division) {
    return new SoloElectionPatch(division).needsReelection();
  }

  /// Starts an election at once, if one is [needed][#needsReelection]. May block.
  public static void reelect(RaftServer.Division division) {
    new SoloElectionPatch(division).reelect();
  }
}
