// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;
import static java.util.Objects.requireNonNullElse;

import com.google.common.net.HostAndPort;
import io.pawl.core.internal.node.settings.Address;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The addresses, peers and TLS files that a [NodeBuilder] has been given.
final class NetworkOptions {
  private @Nullable Addresses bound;
  private @Nullable Addresses advertised;
  private @Nullable List<HostAndPort> peers;
  private @Nullable TlsFiles tls;
  private boolean trustsLocalUsers;

  /// A complete and consistent set of options, as a node's settings need them.
  record Network(Address raft, Address http, List<HostAndPort> peers, @Nullable TlsFiles tls) {
    private static final Network NONE =
        new Network(
            Address.NONE, Address.NONE, List.of(Address.NONE.advertised()), /* tls= */ null);
  }

  private record Addresses(HostAndPort raft, HostAndPort http) {
    Addresses {
      checkArgument(
          !raft.equals(http), "Raft and HTTP cannot share %s. Use two different ports.", raft);
    }
  }

  void listen(String raft, String http) {
    this.bound = new Addresses(parse(raft), parse(http));
  }

  void advertise(String raft, String http) {
    this.advertised = new Addresses(parse(raft), parse(http));
  }

  void peers(String... addresses) {
    this.peers = Stream.of(addresses).map(NetworkOptions::parse).toList();
  }

  void tls(TlsFiles files) {
    this.tls = files;
  }

  void trustLocalUsers() {
    this.trustsLocalUsers = true;
  }

  /// Whether no option has been given. Any one option makes the node part of a cluster, so that an
  /// incomplete configuration is an error, instead of silently starting a standalone node.
  boolean isStandalone() {
    return bound == null && advertised == null && peers == null && tls == null && !trustsLocalUsers;
  }

  /// Checks the options, without reading a file or opening a port.
  ///
  /// @throws Fault `TLS_REQUIRED` if the ports would be open to more callers than the application
  ///   has allowed
  /// @throws IllegalStateException if an option is missing, or contradicts another
  Network resolve() {
    if (isStandalone()) {
      return Network.NONE;
    }
    checkState(
        bound != null,
        "Call listen(...) on the builder first, or leave out every network option for a standalone node.");
    checkState(peers != null, "Call peers(...) on the builder first.");
    Addresses advertisedOrBound = requireNonNullElse(advertised, bound);
    Address raft = new Address(bound.raft(), advertisedOrBound.raft()).requireReachable();
    Address http = new Address(bound.http(), advertisedOrBound.http()).requireReachable();
    requireProtected(raft);
    requireProtected(http);
    return new Network(raft, http, peers, tls);
  }

  /// Requires either TLS, or a loopback address whose local users are trusted, but not both.
  private void requireProtected(Address address) {
    if (tls != null) {
      checkState(
          !trustsLocalUsers,
          "The builder has both tls(...) and allowAnyLocalUserToDestroyData(), which turns TLS off. Remove one of the two calls.");
    } else if (!address.bindsLoopback()) {
      throw RequestError.TLS_REQUIRED.fault(
          "This node has no certificate, and %s is not a loopback address.", address.bind());
    } else if (!trustsLocalUsers) {
      throw RequestError.TLS_REQUIRED.fault(
          "This node has no certificate, so any local user could destroy the data through %s.",
          address.bind());
    }
  }

  private static HostAndPort parse(String text) {
    HostAndPort address = HostAndPort.fromString(text);
    checkArgument(address.getPortOrDefault(0) > 0, "Invalid address '%s'. Use HOST:PORT.", text);
    return address;
  }
}
