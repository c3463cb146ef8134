// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import io.pawl.adapters.ratis.patches.RatisPatches;
import io.pawl.ports.log.LogSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.TimeDuration;

/// A real follower, n2 in a group of three. The test plays the other members.
final class TestFollower implements AutoCloseable {
  private final SlowDisk disk;
  private final String address;
  private final RaftServer server;
  private final RaftServer.Division division;

  /// Starts the follower with the production settings, as modified by `overrides`.
  TestFollower(Path directory, SlowDisk disk, BiConsumer<RaftProperties, Parameters> overrides)
      throws IOException {
    this(directory, disk, overrides, /* isMember= */ true);
  }

  /// Starts a node that has no configuration, unless it finds one in its log.
  static TestFollower joining(Path directory, BiConsumer<RaftProperties, Parameters> overrides)
      throws IOException {
    return new TestFollower(directory, new SlowDisk(), overrides, /* isMember= */ false);
  }

  private TestFollower(
      Path directory,
      SlowDisk disk,
      BiConsumer<RaftProperties, Parameters> overrides,
      boolean isMember)
      throws IOException {
    TestCluster cluster = new TestCluster(directory, 3);
    LogSettings settings = cluster.settings("n2", null);
    RaftProperties properties = RatisProperties.of(settings);
    Parameters parameters = TestLeader.parameters(new RatisPatches(settings));
    disableElections(properties);
    overrides.accept(properties, parameters);
    this.disk = disk;
    this.address = settings.self().address();
    this.server =
        RaftServer.newBuilder()
            .setServerId(RaftPeerId.valueOf(settings.self().id()))
            .setProperties(properties)
            .setParameters(parameters)
            .setStateMachine(disk)
            .setGroup(isMember ? cluster.group() : RaftGroup.valueOf(TestCluster.GROUP))
            .setOption(RaftStorage.StartupOption.RECOVER)
            .build();
    this.division = server.getDivision(cluster.group().getGroupId());
    server.start();
  }

  private static void disableElections(RaftProperties properties) {
    TimeDuration never = TimeDuration.ONE_DAY;
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, never);
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, never);
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, never);
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, never);
  }

  /// An override that makes the follower start an election as soon as it can.
  static void enableElections(RaftProperties properties) {
    TimeDuration soon = TimeDuration.valueOf(50, TimeUnit.MILLISECONDS);
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, soon);
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, soon);
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, soon);
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, soon);
  }

  String address() {
    return address;
  }

  LeaderConnection connect() {
    return new LeaderConnection(address);
  }

  RaftServer.Division division() {
    return division;
  }

  RaftLog log() {
    return division.getRaftLog();
  }

  @Override
  public void close() throws IOException {
    disk.release();
    server.close();
  }
}
