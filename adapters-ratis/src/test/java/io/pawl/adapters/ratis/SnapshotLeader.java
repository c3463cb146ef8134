// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.ports.testkit.Deadline.await;
import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/// A real leader with one follower, a snapshot of a few chunks, and a node that is about to join.
/// Nothing times out unless a test asks for it.
final class SnapshotLeader implements AutoCloseable {
  /// The number of chunks that may be in flight. The snapshot has more.
  static final int WINDOW = 2;

  private final TestLeader leader;
  private final FakeFollower joiner = new FakeFollower(TestCluster.HOST);

  SnapshotLeader(Path directory, BiConsumer<RaftProperties, Parameters> overrides)
      throws IOException {
    leader =
        new TestLeader(
            directory,
            1,
            Duration.ofMillis(100),
            (properties, parameters) -> {
              configure(properties);
              overrides.accept(properties, parameters);
            });
    leader.start();
    append();
    takeSnapshot();
  }

  private static void configure(RaftProperties properties) {
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.ONE_DAY);
    // Ratis treats a new node as if its last response were one election timeout old.
    RaftServerConfigKeys.setStagingTimeout(properties, TimeDuration.ONE_DAY.multiply(2));
    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, TimeDuration.ONE_DAY);
    RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SizeInBytes.valueOf(1));
    GrpcConfigKeys.Server.setInstallSnapshotRequestElementLimit(properties, WINDOW);
    GrpcConfigKeys.Server.setInstallSnapshotRequestTimeout(properties, TimeDuration.ONE_DAY);
  }

  /// Requests a snapshot of all entries, and waits until Ratis knows of it.
  void takeSnapshot() {
    RaftServer.Division division = leader.division();
    long last = machine().snapshotter().request().join().index();
    division
        .getRaftServer()
        .snapshotManagementAsync(
            SnapshotManagementRequest.newCreate(
                ClientId.randomId(),
                division.getId(),
                division.getMemberId().getGroupId(),
                /* callId= */ 0,
                Deadline.TIMEOUT_MILLIS,
                /* creationGap= */ 1));
    await(() -> machine().getLatestSnapshot() != null && snapshot().getIndex() == last);
  }

  MemoryApplier applier() {
    return leader.applier();
  }

  LogStateMachine machine() {
    return (LogStateMachine) leader.division().getStateMachine();
  }

  /// Returns the snapshot that the leader sends, and up to which it purges its log.
  SnapshotInfo snapshot() {
    return requireNonNull(machine().getLatestSnapshot());
  }

  /// Commits an entry and returns its index. A snapshot is due after every entry.
  @CanIgnoreReturnValue
  long append() {
    try {
      return Deadline.join(leader.append());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void appendUntil(BooleanSupplier condition) {
    await(() -> {
      append();
      return condition.getAsBoolean();
    });
  }

  FakeFollower joiner() {
    return joiner;
  }

  /// Starts to add the joiner, which is sent the snapshot first.
  CompletableFuture<RaftClientReply> startJoin() throws IOException {
    return leader.add(joiner);
  }

  /// Waits until the leader has sent its follower this many more heartbeats.
  void awaitHeartbeats(int count) {
    leader.follower(0).awaitHeartbeats(count);
  }

  @Override
  public void close() throws IOException {
    joiner.close();
    leader.close();
  }
}
