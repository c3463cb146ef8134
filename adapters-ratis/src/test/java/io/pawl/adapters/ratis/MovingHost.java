// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import com.google.common.net.HostAndPort;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.NameResolverRegistry;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;

/// A host name whose address can change, like that of a pod. Ports on the loopback interface stand
/// in for IP addresses.
///
/// gRPC parses `HOST:PORT` as a URI, so it selects this provider by the host name. Each resolver
/// looks the name up once, as gRPC's DNS resolver does within the 30 seconds of its cache.
final class MovingHost extends NameResolverProvider implements AutoCloseable {
  private static final String NAME = "moving";

  static final String ADDRESS = NAME + ":7200";

  private volatile int port = TestCluster.freePort();

  MovingHost() {
    NameResolverRegistry.getDefaultRegistry().register(this);
  }

  HostAndPort location() {
    return HostAndPort.fromParts(TestCluster.HOST, port);
  }

  void move() {
    port = TestCluster.freePort();
  }

  @Override
  public String getDefaultScheme() {
    return NAME;
  }

  @Override
  protected boolean isAvailable() {
    return true;
  }

  /// The lowest priority leaves all other names to DNS.
  @Override
  protected int priority() {
    return 0;
  }

  @Override
  public NameResolver newNameResolver(URI target, NameResolver.Args args) {
    return new Resolver();
  }

  @Override
  public void close() {
    NameResolverRegistry.getDefaultRegistry().deregister(this);
  }

  private final class Resolver extends NameResolver {
    @Override
    public String getServiceAuthority() {
      return ADDRESS;
    }

    @Override
    public void start(Listener2 listener) {
      var address =
          new EquivalentAddressGroup(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      listener.onResult(
          ResolutionResult.newBuilder()
              .setAddressesOrError(StatusOr.fromValue(List.of(address)))
              .build());
    }

    @Override
    public void shutdown() {}
  }
}
