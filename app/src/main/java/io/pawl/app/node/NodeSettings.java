// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.net.HostAndPort;
import io.pawl.app.http.OriginCheck;
import io.pawl.app.kek.KekSource;
import io.pawl.app.tls.TlsFiles;
import io.pawl.domain.writer.NodeName;
import io.pawl.ports.Member;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a node.
 *
 * @param data the node's folder, which holds everything that it stores
 * @param engine the name of the storage engine
 * @param listen where the other members connect
 * @param http where callers connect
 * @param join where members of the cluster serve callers. It may name this node, too
 * @param trail the file of the audit trail; null for none
 */
public record NodeSettings(
    NodeName name,
    Path data,
    String engine,
    HostAndPort listen,
    HostAndPort http,
    List<HostAndPort> join,
    KekSource kek,
    Security security,
    Limits limits,
    @Nullable Path trail) {

  /**
   * Who may connect to a node.
   *
   * @param tls the certificate of the node and its key, and the CA of callers; null to run without
   *     TLS
   * @param members the CA of members; null without TLS
   * @param operators the names that may administer the cluster
   * @param insecure whether it may serve a network without TLS
   */
  public record Security(
      @Nullable TlsFiles tls, @Nullable Path members, Set<String> operators, boolean insecure) {
    /** Without TLS, and only for this machine. */
    public static final Security LOCAL = new Security(null, null, Set.of(), false);

    public Security {
      checkArgument(
          (tls == null) == (members == null),
          "TLS needs --members-ca, and a certificate of it. Without TLS, unset PAWL_TLS_*.");
      operators = Set.copyOf(operators);
    }
  }

  /**
   * How much a node may store.
   *
   * @param snapshotEvery how many entries are applied between two snapshots
   * @param reserve the free disk space in bytes below which the leader refuses new values; negative
   *     for the default
   */
  public record Limits(long snapshotEvery, long reserve) {
    public static final long SNAPSHOT_EVERY = 200_000;
    public static final Limits DEFAULT = new Limits(SNAPSHOT_EVERY, -1);
  }

  public NodeSettings {
    join = List.copyOf(join);
    checkArgument(
        !address(listen).getAddress().isAnyLocalAddress(),
        "Other members must be able to connect to --listen, so it cannot be %s.",
        listen.getHost());
  }

  /** This node as a member. */
  Member self(String id) {
    boolean isAny = address(http).getAddress().isAnyLocalAddress();
    return new Member(
        id,
        listen.toString(),
        HostAndPort.fromParts(isAny ? listen.getHost() : http.getHost(), http.getPort())
            .toString());
  }

  /** Where to ask for the cluster. */
  List<String> others() {
    return join.stream().filter(each -> !each.equals(http)).map(HostAndPort::toString).toList();
  }

  InetSocketAddress httpAddress() {
    return address(http);
  }

  private static InetSocketAddress address(HostAndPort text) {
    InetSocketAddress found = new InetSocketAddress(text.getHost(), text.getPort());
    checkArgument(!found.isUnresolved(), "There is no host %s.", text.getHost());
    return found;
  }

  /** With TLS, the certificate already binds a node to its names. */
  OriginCheck originCheck() {
    boolean isExposed = security.tls() == null && address(http).getAddress().isLoopbackAddress();
    return new OriginCheck(isExposed ? Optional.of(http.getHost()) : Optional.empty());
  }

  /** Whether only this machine can connect to the node. */
  boolean isLocal() {
    return address(http).getAddress().isLoopbackAddress()
        && address(listen).getAddress().isLoopbackAddress();
  }
}
