// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.cluster;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.core.internal.node.monitor.Readiness;
import io.pawl.core.internal.node.monitor.ReadinessProblem;
import io.pawl.core.internal.node.monitor.WarningKind;
import io.pawl.core.internal.replica.cluster.ClusterView;
import io.pawl.ports.log.Member;
import io.pawl.ports.log.ReplicatedLog;
import io.pawl.ports.peers.DiskSpace;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.RowCount;
import io.pawl.secrets.server.metrics.Metrics;
import io.pawl.secrets.server.metrics.Metrics.Gauge;
import io.pawl.secrets.server.metrics.Metrics.Sample;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.policy.Permission;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reports on this member and the cluster. Everything but {@link #revision} needs no quorum. */
public record StatusService(
    Readiness problems,
    ClusterView cluster,
    BooleanSupplier canUnwrapKeys,
    Supplier<List<Sample>> keyMetrics,
    Metrics metrics) {

  /** What anyone may know about this member. */
  public record Health(MemberStatus status, Optional<Member> leader, boolean hasKeys) {
    public boolean isLeader() {
      return leader.filter(it -> it.id().equals(status.member().id())).isPresent();
    }
  }

  public Operation<Health> health() {
    return probe(context -> completedFuture(check()));
  }

  /** Why this member cannot serve requests, or nothing if it can. */
  public Operation<List<String>> readiness() {
    return probe(
        context -> context.resume(problems.confirmed()).thenApply(ReadinessProblem::messagesOf));
  }

  /** All metrics, in Prometheus' text format. */
  public Operation<String> export() {
    return Operation.localRead(
            "metrics",
            Permission.AUTHENTICATED,
            context ->
                context
                    .resume(problems.confirmed())
                    .thenApply(List::isEmpty)
                    .thenCompose(
                        isReady -> context.blocking(() -> metrics.export(samples(isReady)))))
        .auditOnlyIfDenied();
  }

  /** The newest revision of the cluster. */
  public Operation<Long> revision() {
    return Operation.read(
            "revision",
            Permission.AUTHENTICATED,
            context -> completedFuture(context.state().revision()))
        .auditOnlyIfDenied();
  }

  /** A health check, which needs no credential and no quorum. */
  static <T> Operation<T> probe(Operation.Body<Context.Read, T> body) {
    return Operation.localRead("health", Permission.PUBLIC, body).auditOnlyIfDenied();
  }

  private Health check() {
    return new Health(
        cluster.self().get(), cluster.membership().leader(), canUnwrapKeys.getAsBoolean());
  }

  private List<Sample> samples(boolean isReady) {
    Health health = check();
    MemberStatus status = health.status();
    ReplicatedLog.Status log = status.log();
    List<Sample> samples = new ArrayList<>();
    samples.add(gauge("ready", "1 if this member is ready.", isReady ? 1 : 0));
    samples.add(gauge("revision", "The last applied revision.", status.revision()));
    samples.add(gauge("raft_leader", "1 if this member leads.", health.isLeader() ? 1 : 0));
    samples.add(
        gauge("raft_members", "The number of members.", cluster.membership().members().size()));
    samples.add(gauge("raft_term", "The current term.", log.term()));
    samples.add(gauge("raft_last_index", "The last entry in the log.", log.last().index()));
    samples.add(gauge("raft_commit_index", "The last committed entry.", log.committed()));
    samples.add(gauge("raft_applied_index", "The last applied entry.", log.applied()));
    MemberStatus.Versions versions = status.versions();
    samples.add(gauge("cluster_version", "The cluster version.", versions.cluster().value()));
    samples.add(
        gauge(
            "supported_version",
            "The highest cluster version of this release.",
            versions.supported().value()));
    DiskSpace disk = status.disk();
    samples.add(gauge("disk_free_bytes", "Free space for data.", disk.free()));
    samples.add(gauge("disk_reserve_bytes", "Writes stop below this free space.", disk.reserve()));
    status.rows().map(StatusService::rowGauges).ifPresent(samples::addAll);
    status.clock().map(StatusService::clockGauges).ifPresent(samples::addAll);
    status.certificate().map(StatusService::certificateGauges).ifPresent(samples::addAll);
    status.backups().map(StatusService::backupSamples).ifPresent(samples::addAll);
    samples.addAll(warningGauges(status.warnings()));
    samples.addAll(keyMetrics.get());
    return samples;
  }

  private static List<Gauge> warningGauges(List<MemberStatus.Warning> warnings) {
    return Stream.of(WarningKind.values())
        .map(
            kind ->
                new Gauge(
                    "pawl_warning",
                    "1 while this member warns of a condition.",
                    Map.of("kind", kind.label()),
                    warnings.stream().anyMatch(kind::isKindOf) ? 1 : 0))
        .toList();
  }

  private static List<Sample> rowGauges(RowCount rows) {
    return List.of(
        gauge("store_rows", "The rows of data and credentials.", rows.count()),
        gauge("store_row_limit", "Writes stop at this number of rows.", rows.limit()));
  }

  private static List<Sample> certificateGauges(MemberStatus.Certificate certificate) {
    return List.of(
        gauge("certificate_expiry", "In Unix seconds.", certificate.expiry().getEpochSecond()),
        gauge(
            "certificate_warning",
            "1 if the TLS files need fixing.",
            certificate.warning().isPresent() ? 1 : 0));
  }

  private static List<Sample> backupSamples(MemberStatus.Backups backups) {
    return List.of(
        gauge(
            "backup_interval_seconds",
            "The time between scheduled backups.",
            backups.intervalSeconds()),
        gauge(
            "backup_last_success_timestamp_seconds",
            "0 if there is no backup.",
            backups.lastSuccess().orElse(Instant.EPOCH).getEpochSecond()),
        gauge(
            "backup_failing",
            "1 if the latest scheduled backup failed.",
            backups.failing() ? 1 : 0),
        new Metrics.Total(
            "pawl_backup_failures",
            "Scheduled backups that failed.",
            Map.of(),
            (double) backups.failures()));
  }

  private static List<Gauge> clockGauges(MemberStatus.Clock clock) {
    return List.of(
        gauge("clock_seconds", "The wall clock, in Unix seconds.", clock.time().getEpochSecond()),
        gauge("clock_trusted", "1 if this member trusts its clock.", clock.trusted() ? 1 : 0));
  }

  private static Gauge gauge(String name, String help, long value) {
    return new Gauge("pawl_" + name, help, (double) value);
  }
}
