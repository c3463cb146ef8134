// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches;

import static java.util.Objects.requireNonNull;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import io.pawl.adapters.ratis.patches.replication.StaleReadPatch;
import io.pawl.adapters.ratis.patches.transport.UnsafeTrailerPatch;
import io.pawl.adapters.ratis.transport.ExpiringTls;
import io.pawl.adapters.ratis.transport.MemberTls;
import io.pawl.adapters.ratis.transport.NetworkThreads;
import io.pawl.ports.log.LogSettings;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;

/// Ratis' gRPC transport with the patches installed. A custom RPC type is the only way to replace
/// three parts of Ratis: [PatchedServer] receives requests, [PatchedServices] sends vote requests,
/// and the appenders from [StaleReadPatch] send entries.
///
/// The transport also gets Pawl's TLS and network threads here.
public final class PatchedRpc implements RpcType {
  private static final String DEPENDENCIES_KEY = Dependencies.class.getName();
  private static final long HANDSHAKE_TIMEOUT_SECONDS = 10;

  /// Ratis calls this constructor reflectively.
  public PatchedRpc() {}

  /// The dependencies of the patches, which reach them through Ratis' [Parameters].
  ///
  /// @param notReadyReason the reason why this member cannot lead, or empty if it can
  /// @param addServices registers additional gRPC services on the member port
  record Dependencies(
      StaleReadPatch staleRead,
      Supplier<Optional<String>> notReadyReason,
      Optional<LogSettings.Tls> tls,
      NetworkThreads threads,
      Consumer<NettyServerBuilder> addServices) {

    Parameters parameters() {
      Parameters parameters = new Parameters();
      parameters.put(DEPENDENCIES_KEY, this, Dependencies.class);
      return parameters;
    }
  }

  /// Ratis stores this name in its properties, and creates its own instance from it.
  @Override
  public String name() {
    return PatchedRpc.class.getName();
  }

  @Override
  public RpcFactory newFactory(Parameters parameters) {
    return new Factory(
        parameters, requireNonNull(parameters.get(DEPENDENCIES_KEY, Dependencies.class)));
  }

  /// Ratis creates one for each server.
  private static final class Factory extends GrpcFactory {
    private final Dependencies dependencies;

    Factory(Parameters parameters, Dependencies dependencies) {
      super(parameters);
      this.dependencies = dependencies;
    }

    @Override
    public GrpcServices newRaftServerRpc(RaftServer server) {
      PatchedServer patched = new PatchedServer(server);
      var clientTls = dependencies.tls().map(tls -> MemberTls.clientContext(tls.context()));
      GrpcServicesImpl.Builder builder =
          GrpcServicesImpl.newBuilder()
              .setServer(patched.proxy())
              .setServerSslContextForClient(clientTls.orElse(null))
              .setCustomizer((netty, _) -> customize(netty));
      GrpcServicesImpl services = builder.build();
      // Set the event loops after build(). Ratis then uses them for each new channel, but does not
      // shut them down.
      RatisField.CLIENT_EVENT_LOOPS.set(builder, dependencies.threads().eventLoops());
      UnsafeTrailerPatch.install(services);
      return PatchedServices.wrap(services, server, patched::start, dependencies.notReadyReason());
    }

    private NettyServerBuilder customize(NettyServerBuilder builder) {
      if (dependencies.tls().isPresent()) {
        LogSettings.Tls tls = dependencies.tls().get();
        builder.protocolNegotiator(
            new ExpiringTls(MemberTls.serverContext(tls.context()), tls.clock()));
      }
      dependencies.threads().configure(builder);
      dependencies.addServices().accept(builder);
      return builder.handshakeTimeout(HANDSHAKE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public LogAppender newLogAppender(
        RaftServer.Division server, LeaderState state, FollowerInfo follower) {
      return dependencies.staleRead().newAppender(server, state, follower);
    }
  }
}
