// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import com.google.errorprone.annotations.CheckReturnValue;
import io.pawl.core.internal.protocol.Api;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.OperatorApi;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.LogPosition;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The requests with which the `pawl` command manages a cluster. Each method is one operation, and
/// blocks until it has ended. Not thread-safe.
///
/// Most are a single request, which the [HttpTransport] retries and fails over. Those that take
/// several have classes of their own: [Surveyor], [KeyChanges], [RecoveryRequests] and
/// [BackupDownload].
@CheckReturnValue
public final class OperatorClient implements AutoCloseable {
  private static final String KEYS = "/v1/keys";

  /// How long a survey waits for a node after the others have responded.
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(3);

  /// Like [#GRACE_PERIOD], for a survey on which a recovery depends.
  private static final Duration SLOW_NODE_GRACE_PERIOD = Duration.ofSeconds(30);

  private final HttpTransport transport;

  /// Creates a client. No connection is opened until the first request.
  public OperatorClient(Connection connection) {
    this.transport = new HttpTransport(connection);
  }

  // Members.

  /// Returns the names of the members, as one node knows them.
  public List<String> memberNames() {
    return transport.send(MemberApi.MemberList.class, Call.get("/v1/members")).members().stream()
        .map(MemberApi.MemberReport::name)
        .toList();
  }

  /// Asks all of the client's addresses in parallel, and all members that they list. Waits for an
  /// election to end, for up to the timeout. An election is routine, and must not be mistaken for
  /// the loss of the quorum.
  ///
  /// @throws Fault if no node lists its members
  public ClusterSurvey survey() {
    return survey(GRACE_PERIOD);
  }

  private ClusterSurvey survey(Duration gracePeriod) {
    try (Surveyor surveyor = new Surveyor(transport.connection(), gracePeriod)) {
      ClusterSurvey survey = transport.repeatWhile(surveyor::survey, ClusterSurvey::isTransient);
      Fault.throwIfPresent(survey.failure());
      return survey;
    }
  }

  /// Like [#survey()], but waits half a minute for a slow node.
  public ClusterSurvey surveyBeforeRecovery() {
    return survey(SLOW_NODE_GRACE_PERIOD);
  }

  /// Whether a quorum confirms a read on any node of a cluster. Takes up to half a minute.
  public boolean hasQuorum(SurveyedCluster cluster) {
    try (Surveyor surveyor = new Surveyor(transport.connection(), SLOW_NODE_GRACE_PERIOD)) {
      return surveyor.anyHasQuorum(cluster.urls());
    }
  }

  /// Returns the status of the member that serves the request. Works without a quorum.
  public MemberApi.MemberReport status() {
    return transport.send(MemberApi.MemberReport.class, Call.get("/v1/status"));
  }

  /// Takes a snapshot on the member that served the previous request, and deletes its older log
  /// files. The newest log file remains, so only [#compact] is sure to remove an entry.
  public LogPosition takeSnapshot() {
    return transport.sendWithoutFailover(LogPosition.class, Call.post("/v1/snapshot"));
  }

  /// Makes every member replace its log entries and snapshots with one new snapshot.
  ///
  /// @throws Fault `COMPACTION_INCOMPLETE`, which names the members that did not
  public MemberApi.Compacted compact() {
    return transport.postToServingMember(MemberApi.Compacted.class, "/v1/compaction");
  }

  /// Raises the cluster version to the highest one that the members support. After that, they
  /// cannot be rolled back to an older release.
  ///
  /// @throws Fault `UPGRADE_BLOCKED`, which names the members that are unreachable or run an older
  ///   release. The call is safe to repeat
  public OperatorApi.Upgraded upgrade() {
    return transport.postToServingMember(OperatorApi.Upgraded.class, "/v1/cluster/upgrade");
  }

  /// Removes a member, which may be down. Returns once the member has been removed.
  ///
  /// @param nameOrId an ID is safe to repeat, because a replacement has the same name but a new ID
  /// @throws Fault `MEMBER_UNKNOWN` if there is no such member, `MEMBERS_MISSING` if the remaining
  ///   members would not have a quorum, or `CLUSTER_SPLIT`
  public void removeMember(String nameOrId) {
    SurveyedCluster cluster = survey().sideAt(transport.connection().members());
    MemberApi.MemberReport removed =
        cluster.list().members().stream()
            .filter(member -> member.id().equals(nameOrId) || member.name().equals(nameOrId))
            .findFirst()
            .orElseThrow(() ->
                OperatorError.MEMBER_UNKNOWN.fault("No member has the name or ID %s.", nameOrId));
    // Send the request only to the nodes that the survey has found in that cluster.
    try (HttpTransport surveyed =
        new HttpTransport(transport.connection().withMembers(cluster.urls()))) {
      surveyed.send(Api.WriteResponse.class, Call.of("DELETE", "/v1/members/" + removed.id()));
    }
  }

  // Keys.

  /// Returns the writers that are registered under a key, even a retired one, sorted by slot.
  public List<KeyApi.Writer> writers(DekId key) {
    List<KeyApi.Writer> writers = new ArrayList<>();
    Optional<String> after = Optional.of(""); // The first page starts after the empty string.
    while (after.isPresent()) {
      String target = "/v1/writers?key=%s&after=%s".formatted(key, Call.escape(after.get()));
      KeyApi.WriterList page = transport.send(KeyApi.WriterList.class, Call.get(target));
      writers.addAll(page.writers());
      after = page.next();
    }
    return writers;
  }

  /// Returns the cluster's data encryption keys and their usage, without key material.
  public KeyApi.KeyList keys() {
    return transport.send(KeyApi.KeyList.class, Call.get(KEYS));
  }

  /// Generates a new key and makes it the active one for the given purpose.
  public KeyApi.RotateResponse rotateKey(Purpose purpose) {
    return transport.send(
        KeyApi.RotateResponse.class, Call.post(KEYS).withBody(new KeyApi.RotateRequest(purpose)));
  }

  /// Makes the cluster rotate both active keys whenever they reach this age. Zero turns that off.
  public void scheduleRotation(Duration period) {
    transport.send(
        Api.WriteResponse.class,
        Call.of("PUT", KEYS + "/schedule").withBody(new KeyApi.Schedule(period.toSeconds())));
  }

  /// Returns the operations that destroy keys: a retirement, a rekey and the replacement of the
  /// KEK.
  public KeyChanges keyChanges() {
    return new KeyChanges(transport);
  }

  // Recovery and backups.

  /// Starts a new cluster from the data of the node at the first address, after the old one has
  /// lost its quorum or was moved.
  ///
  /// @param force accepts the loss of the writes that only unreachable or damaged members have
  /// @param peers further addresses for the node to ask, as `HOST:PORT`
  /// @throws Fault `RECOVERY_UNSAFE` if an acknowledged write could be lost. With force, only if a
  ///   reachable node has a complete, newer log
  public OperatorApi.Recovered recover(boolean force, List<String> peers) {
    try (RecoveryRequests target = new RecoveryRequests(transport.connection())) {
      return target.recover(force, peers);
    }
  }

  /// Returns the status of the member at the first address, whose data a recovery would use.
  public MemberApi.MemberReport recoveryTarget() {
    try (RecoveryRequests target = new RecoveryRequests(transport.connection())) {
      return target.status();
    }
  }

  /// Writes a backup of the cluster to a new file with mode 0600. It contains all rows, the writer
  /// registry and the wrapped keys, and includes every write that was acknowledged before this
  /// call.
  public OperatorApi.Backup backup(Path file, DownloadListener listener) throws IOException {
    transport.findServingMember();
    return new BackupDownload(transport).download(file, listener);
  }

  @Override
  public void close() {
    transport.close();
  }
}
