// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import static java.util.stream.Collectors.joining;

import com.google.common.base.Stopwatch;
import com.google.errorprone.annotations.CheckReturnValue;
import io.pawl.core.internal.protocol.Api;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.OperatorApi;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Faults;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.LogPosition;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The requests with which the command manages a cluster's members, keys and backups, and recovers
/// it. Not thread-safe.
@CheckReturnValue
public final class OperatorClient implements AutoCloseable {
  private static final String KEYS = "/v1/keys";

  /// A recovery's timeout can be hours, which is too long to hide that a peer is down.
  private static final Duration MAX_WAIT_FOR_PEERS = Duration.ofMinutes(2);

  /// How long a survey waits for a node after the others have responded.
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(3);

  /// Like [#GRACE_PERIOD], for a survey on which a recovery depends.
  private static final Duration SLOW_NODE_GRACE_PERIOD = Duration.ofSeconds(30);

  /// How long the recovering node may wait for the others, including its last requests.
  private static final Duration RECOVERY_GRACE_PERIOD = Duration.ofSeconds(45);

  private final HttpTransport transport;

  /// Creates a client. No connection is opened until the first request.
  public OperatorClient(Connection connection) {
    this.transport = new HttpTransport(connection);
  }

  /// Returns the members that one node knows, each with the status that it reports.
  public List<MemberApi.MemberReport> members() {
    return transport.send(MemberApi.MemberList.class, Call.get("/v1/members")).members();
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

  /// Takes a snapshot on the member that serves the request, and compacts its log.
  public LogPosition takeSnapshot() {
    return transport.sendWithoutFailover(LogPosition.class, Call.of("POST", "/v1/snapshot"));
  }

  /// Makes every member replace its log entries and snapshots with one new snapshot.
  ///
  /// @throws Fault `COMPACTION_INCOMPLETE`, which names the members that did not
  public MemberApi.Compacted compact() {
    transport.findServingMember();
    return transport.sendWithoutFailover(
        MemberApi.Compacted.class, Call.of("POST", "/v1/compaction"));
  }

  /// Raises the cluster version to the highest one that the members support. After that, they
  /// cannot be rolled back to an older release.
  ///
  /// @throws Fault `UPGRADE_BLOCKED`, which names the members that are unreachable or run an older
  ///   release. The call is safe to repeat
  public OperatorApi.Upgraded upgrade() {
    transport.findServingMember();
    return transport.sendWithoutFailover(
        OperatorApi.Upgraded.class, Call.of("POST", "/v1/cluster/upgrade"));
  }

  /// Refuses a cluster that this release could not open. Its members may accept a request without
  /// keeping the promises that this client makes for it, such as that of an erasure.
  ///
  /// @throws Fault `CLUSTER_TOO_OLD`
  private void requireRecentCluster() {
    // Have the member catch up first, because it may not have applied a recent upgrade.
    transport.findServingMember();

    // The status of an old member may lack fields that this release requires.
    record Status(Optional<Integer> clusterVersion) {}

    ClusterVersion version =
        transport
            .send(Status.class, Call.get("/v1/status"))
            .clusterVersion()
            .map(ClusterVersion::new)
            .orElse(ClusterVersion.INITIAL);
    version.requireOpenable("The cluster");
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
    try (HttpTransport surveyed =
        new HttpTransport(transport.connection().withMembers(cluster.urls()))) {
      surveyed.send(Api.WriteResponse.class, Call.of("DELETE", "/v1/members/" + removed.id()));
    }
  }

  /// Returns the writers that are registered under a key, even a retired one, sorted by slot.
  public List<KeyApi.Writer> writers(DekId key) {
    List<KeyApi.Writer> writers = new ArrayList<>();
    Optional<String> after = Optional.of("");
    while (after.isPresent()) {
      String target = "/v1/writers?key=%s&after=%s".formatted(key, Call.encodeQuery(after.get()));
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
        KeyApi.RotateResponse.class, Call.of("POST", KEYS, new KeyApi.RotateRequest(purpose)));
  }

  /// Makes the cluster rotate both active keys whenever they reach this age. Zero turns that off.
  public void scheduleRotation(Duration period) {
    transport.send(
        Api.WriteResponse.class,
        Call.of("PUT", KEYS + "/schedule", new KeyApi.Schedule(period.toSeconds())));
  }

  /// Removes keys from the cluster for good, and from every member's files.
  ///
  /// @throws Fault `KEY_ACTIVE` or `KEY_IN_LOG` if one is still needed. Those before it may then
  ///   remain in the files
  public void retireKeys(List<DekId> keys) {
    requireRecentCluster();
    new KeyChanges(transport).retire(keys);
  }

  /// Replaces the KEK with the members' new one, and every key with it. Once this returns, no
  /// member needs the old KEK.
  ///
  /// @param listener receives the progress before each step of the rekey
  public void replaceKek(Consumer<KeyApi.RekeyProgress> listener) {
    requireRecentCluster();
    new KeyChanges(transport).replaceKek(listener);
  }

  /// Replaces every key of the cluster, and erases from the members' files what has been removed.
  ///
  /// @param listener receives the progress before each step
  public void rekey(Consumer<KeyApi.RekeyProgress> listener) {
    requireRecentCluster();
    new KeyChanges(transport).rekey(listener);
  }

  /// Starts a new cluster from the data of the node at the first address, after the old one has
  /// lost its quorum or was moved.
  ///
  /// @param force accepts the loss of the writes that only unreachable or damaged members have
  /// @param peers further addresses for the node to ask, as `HOST:PORT`
  /// @throws Fault `RECOVERY_UNSAFE` if an acknowledged write could be lost. With force, only if a
  ///   reachable node has a complete, newer log
  public OperatorApi.Recovered recover(boolean force, List<String> peers) {
    String parameters =
        (force ? "&force=true" : "")
            + peers.stream().map(peer -> "&peer=" + Call.encodeQuery(peer)).collect(joining());
    try (OperatorClient target = connectToRecoveryTarget()) {
      return target.recover(Call.of("POST", "/v1/cluster?from=data" + parameters));
    }
  }

  /// Returns the status of the member at the first address, whose data a recovery would use.
  public MemberApi.MemberReport recoveryTarget() {
    try (OperatorClient target = connectToRecoveryTarget()) {
      return target.transport.sendWithoutFailover(
          MemberApi.MemberReport.class, Call.get("/v1/status?suspended=true"));
    }
  }

  /// Connects to the first address alone, even if this client has failed over. The time that the
  /// node waits for unreachable members does not count toward the timeout.
  private OperatorClient connectToRecoveryTarget() {
    Connection connection = transport.connection();
    return new OperatorClient(
        connection
            .withMembers(List.of(connection.members().getFirst()))
            .withBulkTimeout(connection.bulkTimeout().plus(RECOVERY_GRACE_PERIOD)));
  }

  /// Requests a recovery, and waits until the new cluster has its own keys.
  private OperatorApi.Recovered recover(Call call) {
    try {
      OperatorApi.Recovered response =
          Responses.bodyOrThrow(OperatorApi.Recovered.class, sendUntilPeersRespond(call));
      if (transport.repeatWhile(() -> keys().keys(), List::isEmpty).isEmpty()) {
        throw CoreError.OUTCOME_UNKNOWN.fault(
            "Cluster %s was created, but its leader has not generated its keys yet.",
            response.cluster());
      }
      return response;
    } catch (Fault fault) {
      // The usual advice relies on an idempotency key, which this request does not have.
      throw fault.sentinel() == CoreError.OUTCOME_UNKNOWN
          ? Faults.withRemedy(
              fault,
              "The node may still be working. Check its log, and `pawl members list` on the"
                  + " same node. Never retry on another, which could start a second cluster.")
          : fault;
    }
  }

  /// Repeats a request that the node refuses because its peers, which may be starting, are down.
  private HttpResponse<byte[]> sendUntilPeersRespond(Call call) {
    Stopwatch waiting = Stopwatch.createStarted();
    return transport.repeatWhile(
        () -> transport.sendWithoutFailover(call),
        response -> isNotReady(response) && waiting.elapsed().compareTo(MAX_WAIT_FOR_PEERS) < 0);
  }

  private static boolean isNotReady(HttpResponse<byte[]> response) {
    return HttpTransport.RETRYABLE.contains(response.statusCode())
        && Responses.faultOf(response).sentinel() == ClusterError.NODE_NOT_READY;
  }

  /// Writes a backup of the cluster to a new file with mode 0600. It contains all rows, the writer
  /// registry and the wrapped keys, and includes every write that was acknowledged before this
  /// call.
  public OperatorApi.Backup backup(Path file, TransferListener listener) throws IOException {
    transport.findServingMember();
    return new BackupTransfer(transport).download(file, listener);
  }

  @Override
  public void close() {
    transport.close();
  }
}
