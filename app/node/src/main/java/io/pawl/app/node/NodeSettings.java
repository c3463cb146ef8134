// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.net.HostAndPort;
import io.pawl.app.backup.BackupSchedule;
import io.pawl.app.infra.AuditDestination;
import io.pawl.app.kek.KekSource;
import io.pawl.app.protocol.tls.TlsFiles;
import io.pawl.app.server.http.OriginCheck;
import io.pawl.domain.writer.NodeName;
import io.pawl.ports.log.Member;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a node.
 *
 * @param data the data directory
 * @param engine the name of the storage engine
 * @param listen the address for Raft traffic from other members
 * @param http the address of the client API
 * @param join the client API addresses of the members to join. May include this node's own
 * @param auditLog where to write the audit log; null to disable auditing
 * @param backups null to schedule none
 */
public record NodeSettings(
    NodeName name,
    Path data,
    String engine,
    Address listen,
    Address http,
    List<HostAndPort> join,
    KekSource kek,
    Security security,
    Limits limits,
    @Nullable AuditDestination auditLog,
    @Nullable BackupSchedule backups) {

  /**
   * TLS and authentication settings.
   *
   * @param tls the node's certificate and key, and the CA for client certificates; null to run
   *     without TLS
   * @param membersCa the CA for member certificates; null without TLS
   * @param operators the principals that may administer the cluster
   * @param insecure whether the node may listen on a non-loopback address without TLS
   * @param plainHttp a further address for the client API, for a proxy that terminates TLS (ADR
   *     0084); null for none
   */
  public record Security(
      @Nullable TlsFiles tls,
      @Nullable Path membersCa,
      Set<String> operators,
      boolean insecure,
      @Nullable InetSocketAddress plainHttp) {
    /** No TLS, and loopback addresses only. */
    public static final Security LOCAL = new Security(null, null, Set.of(), false);

    public Security {
      checkArgument(
          (tls == null) == (membersCa == null),
          "TLS requires both --members-ca and a certificate issued by that CA. To run without"
              + " TLS, unset PAWL_TLS_*.");
      checkArgument(
          tls != null || plainHttp == null,
          "--plain-http requires TLS between the members. Add --tls-cert, --tls-key, --tls-ca and"
              + " --members-ca.");
      operators = Set.copyOf(operators);
    }

    /** Creates settings without a plain HTTP port for a proxy. */
    public Security(
        @Nullable TlsFiles tls, @Nullable Path membersCa, Set<String> operators, boolean insecure) {
      this(tls, membersCa, operators, insecure, null);
    }
  }

  /**
   * Limits on disk usage, on rows and on repairs.
   *
   * @param snapshotEvery the number of log entries between snapshots
   * @param reserve the free disk space in bytes below which the leader refuses new values; negative
   *     for the default
   * @param probation how long a member must run undamaged before its repairs no longer count
   * @param scrubInterval the pause between two background checks of the member's files
   * @param maxRows lowers the row limit that follows from the size of the heap
   */
  public record Limits(
      long snapshotEvery, long reserve, Duration probation, Duration scrubInterval, long maxRows) {
    public static final long DEFAULT_SNAPSHOT_EVERY = 200_000;
    public static final Limits DEFAULT = new Limits(DEFAULT_SNAPSHOT_EVERY, -1);

    public Limits {
      checkArgument(!scrubInterval.isZero(), "--scrub-interval must be at least 1s.");
    }

    /** Creates limits with a probation of one day, and a scrub every 15 minutes. */
    public Limits(long snapshotEvery, long reserve) {
      this(snapshotEvery, reserve, Duration.ofDays(1), Duration.ofMinutes(15), Long.MAX_VALUE);
    }

    public Limits scrubbingEvery(Duration interval) {
      return new Limits(snapshotEvery, reserve, probation, interval, maxRows);
    }

    public Limits withMaxRows(long rows) {
      return new Limits(snapshotEvery, reserve, probation, scrubInterval, rows);
    }
  }

  public NodeSettings {
    join = List.copyOf(join);
    requireUrlHost(http.advertised());
    join.forEach(NodeSettings::requireUrlHost);
  }

  private static void requireUrlHost(HostAndPort address) {
    checkArgument(
        URI.create("//" + address).getHost() != null,
        "'%s' is not a valid host name. Use only letters, digits, hyphens and dots.",
        address.getHost());
  }

  /** Returns this node as the other members know it. */
  Member self(String id) {
    return new Member(id, listen.advertised().toString(), http.advertised().toString());
  }

  /** Returns the {@code --join} addresses, except this node's own. */
  List<String> otherNodes() {
    return join.stream()
        .filter(address -> !address.equals(http.advertised()) && !address.equals(http.bind()))
        .map(HostAndPort::toString)
        .toList();
  }

  /**
   * Only plain HTTP on loopback needs the defense against DNS rebinding. With TLS, the certificate
   * already binds the node to its hostnames, and the port for a proxy grants nothing without a
   * token.
   */
  OriginCheck originCheck() {
    boolean isPlainLoopback = security.tls() == null && http.bindsLoopback();
    return new OriginCheck(
        isPlainLoopback ? Optional.of(http.advertised().getHost()) : Optional.empty());
  }

  /** Returns whether the node listens on loopback addresses only. */
  boolean isLoopbackOnly() {
    return http.bindsLoopback() && listen.bindsLoopback();
  }
}
