// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static java.util.Objects.requireNonNull;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/// Ratis' gRPC transport without any patch. Records the appenders so that tests can inspect them.
final class StockRpc implements RpcType {
  private static final String PARAMETER = StockRpc.class.getName();

  private final Map<RaftPeerId, LogAppender> appenders = new ConcurrentHashMap<>();

  /// Replaces the patched transport in a server's configuration.
  void install(RaftProperties properties, Parameters parameters) {
    RaftConfigKeys.Rpc.setType(properties, this);
    parameters.put(PARAMETER, this, StockRpc.class);
  }

  GrpcLogAppender appender(int follower) {
    return (GrpcLogAppender) requireNonNull(appenders.get(TestLeader.followerId(follower)));
  }

  @Override
  public String name() {
    return StockRpc.class.getName();
  }

  /// Ratis calls this on an instance of its own, which it creates by reflection.
  @Override
  public RpcFactory newFactory(Parameters parameters) {
    StockRpc installed = requireNonNull(parameters.get(PARAMETER, StockRpc.class));
    return new GrpcFactory(parameters) {
      @Override
      public LogAppender newLogAppender(
          RaftServer.Division server, LeaderState state, FollowerInfo follower) {
        LogAppender appender = super.newLogAppender(server, state, follower);
        installed.appenders.put(follower.getId(), appender);
        return appender;
      }
    };
  }
}
