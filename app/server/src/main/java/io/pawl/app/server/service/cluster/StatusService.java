// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.service.cluster;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.app.replica.cluster.ClusterView;
import io.pawl.app.replica.jobs.SingleFlight;
import io.pawl.app.server.pipeline.Context;
import io.pawl.app.server.pipeline.Operation;
import io.pawl.app.server.ports.AuditLog;
import io.pawl.app.server.ports.Metrics;
import io.pawl.app.server.ports.Metrics.Gauge;
import io.pawl.app.server.ports.Metrics.Sample;
import io.pawl.app.server.state.policy.Permission;
import io.pawl.app.server.state.policy.Principal;
import io.pawl.app.server.state.restore.RestoreTable;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.KeyTable;
import io.pawl.ports.log.Member;
import io.pawl.ports.log.ReplicatedLog;
import io.pawl.ports.peers.DiskSpace;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Report;
import io.pawl.ports.peers.RowCount;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Reports on this member and the cluster. Everything but {@link #revision} needs no quorum. */
public record StatusService(
    ReplicatedLog log,
    ClusterView cluster,
    SingleFlight<List<Report>> surveys,
    State state,
    BooleanSupplier canUnwrapKeys,
    BooleanSupplier canEncryptLog,
    Supplier<Optional<String>> certificateProblem,
    AuditLog auditLog,
    Supplier<List<Sample>> keyMetrics,
    Metrics metrics) {

  /** How many committed entries a member may have left to apply, and still be ready. */
  private static final long MAX_LAG = 1000;

  private static final String NO_QUORUM = "This member cannot catch up with a quorum.";

  /**
   * What anyone may know about this member.
   *
   * @param problems why it is not ready to serve requests
   */
  public record Health(
      MemberStatus status, Optional<Member> leader, boolean hasKeys, List<String> problems) {
    public boolean isLeader() {
      return leader.filter(it -> it.id().equals(status.member().id())).isPresent();
    }
  }

  public Operation<Health> health() {
    return probe(context -> completedFuture(check()));
  }

  /**
   * Why this member cannot serve requests, or nothing if it can. If no problem is known, a read
   * barrier confirms that the member can reach a quorum and keeps up with it.
   */
  public Operation<List<String>> readiness() {
    return probe(context -> context.resume(problems()));
  }

  /** The result of {@link #readiness}, for this node's own use. */
  public CompletableFuture<List<String>> problems() {
    List<String> problems = check().problems();
    return problems.isEmpty()
        ? log.readBarrier().thenApply(isCurrent -> isCurrent ? problems : List.of(NO_QUORUM))
        : completedFuture(problems);
  }

  public Operation<MemberStatus> status() {
    return monitor("status", context -> completedFuture(cluster.self().get()));
  }

  public Operation<List<Report>> members() {
    return listMembers(surveys, cluster::memberStatuses);
  }

  /**
   * Clients share a survey, so that they cannot multiply the load on the other members. Everyone
   * else gets a fresh one, because a recovery relies on it.
   */
  static Operation<List<Report>> listMembers(
      SingleFlight<List<Report>> shared, Supplier<CompletableFuture<List<Report>>> survey) {
    return monitor(
        "member.list",
        context -> {
          boolean isClient = context.principal().kind() == Principal.Kind.CLIENT;
          return context.resume(isClient ? shared.run(survey) : survey.get());
        });
  }

  /** All metrics, in Prometheus' text format. */
  public Operation<String> export() {
    return monitor(
        "metrics",
        context ->
            context
                .resume(problems())
                .thenApply(List::isEmpty)
                .thenCompose(isReady -> context.blocking(() -> metrics.export(samples(isReady)))));
  }

  /** The newest revision of the cluster. */
  public Operation<Long> revision() {
    return Operation.read(
            "revision",
            Permission.AUTHENTICATED,
            context -> completedFuture(context.state().revision()))
        .auditOnlyIfDenied();
  }

  /** This member's state digest after a log entry, if it still knows it. */
  public Operation<Optional<Long>> digest(long index) {
    return Operation.localRead(
            "digest", Permission.MEMBER, context -> completedFuture(cluster.digests().apply(index)))
        .auditOnlyIfDenied();
  }

  /** A health check, which needs no credential and no quorum. */
  static <T> Operation<T> probe(Operation.Body<Context.Read, T> body) {
    return Operation.localRead("health", Permission.PUBLIC, body).auditOnlyIfDenied();
  }

  static <T> Operation<T> monitor(String name, Operation.Body<Context.Read, T> body) {
    return Operation.localRead(name, Permission.AUTHENTICATED, body).auditOnlyIfDenied();
  }

  private Health check() {
    MemberStatus status = cluster.self().get();
    ReplicatedLog.Status log = status.log();
    List<String> problems = new ArrayList<>();
    certificateProblem.get().ifPresent(problems::add);
    status.notReadyReason().ifPresent(problems::add);
    RestoreTable.outage(state).ifPresent(outage -> problems.add(outage.detail()));
    // Omit the fault's detail, because health checks are unauthenticated.
    auditLog.problem().ifPresent(fault -> problems.add(fault.sentinel().description()));
    if (status.leader().isEmpty()) {
      problems.add("No leader is known: see `pawl members list`.");
    }
    if (status.notReadyReason().isEmpty()) {
      // Report a missing key only if no other problem, such as loading a snapshot, may explain it.
      missingKey().ifPresent(problems::add);
    }
    if (log.applied() + MAX_LAG < log.committed()) {
      problems.add("Applied %s of %s log entries.".formatted(log.applied(), log.committed()));
    }
    if (!problems.isEmpty()) {
      // A warning does not make a member unready, but it may be why the member is.
      status.certificate().flatMap(MemberStatus.Certificate::warning).ifPresent(problems::add);
    }
    return new Health(
        status, cluster.membership().leader(), canUnwrapKeys.getAsBoolean(), problems);
  }

  private Optional<String> missingKey() {
    if (KeyTable.activeStorageKey(state).isEmpty()) {
      return Optional.of("The cluster has no keys yet.");
    }
    return canEncryptLog.getAsBoolean()
        ? Optional.empty()
        : Optional.of("This member cannot encrypt log entries yet.");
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
    samples.addAll(keyMetrics.get());
    return samples;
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
