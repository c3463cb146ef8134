// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import io.pawl.adapters.ratis.patched.ReadConfirmation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.TimeDuration;

/** A real follower, n2 in a group of three. The test plays the other members. */
final class TestFollower implements AutoCloseable {
  private final SlowDisk disk;
  private final String address;
  private final RaftServer server;
  private final RaftServer.Division division;

  /** Starts the follower with the production settings, as modified by {@code overrides}. */
  TestFollower(Path directory, SlowDisk disk, BiConsumer<RaftProperties, Parameters> overrides)
      throws IOException {
    TestCluster cluster = new TestCluster(directory, 3);
    RatisSettings settings = cluster.settings("n2", null);
    RaftProperties properties = settings.properties();
    Parameters parameters = TestLeader.parameters(new ReadConfirmation());
    disableElections(properties);
    overrides.accept(properties, parameters);
    this.disk = disk;
    this.address = settings.self().address();
    this.server =
        RaftServer.newBuilder()
            .setServerId(settings.selfId())
            .setProperties(properties)
            .setParameters(parameters)
            .setStateMachine(disk)
            .setGroup(cluster.group())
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
