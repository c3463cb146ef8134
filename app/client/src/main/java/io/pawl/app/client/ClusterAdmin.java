// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import com.google.errorprone.annotations.CheckReturnValue;
import io.pawl.app.api.Api;
import io.pawl.app.api.ClusterApi;
import io.pawl.app.api.KeyApi;
import io.pawl.app.api.error.ClusterError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Kind;
import io.pawl.domain.key.DekId;
import io.pawl.domain.log.LogPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Manages the cluster itself: its members, writers, initialization, recovery and backups. */
@CheckReturnValue
public final class ClusterAdmin {
  private static final String RESTORE = "/v1/cluster/restore";
  private static final String WRITERS = "/v1/writers";

  private final HttpTransport transport;

  ClusterAdmin(HttpTransport transport) {
    this.transport = transport;
  }

  /** Returns all members, each with the status that it reports. */
  public List<ClusterApi.Member> members() {
    return survey().members();
  }

  /**
   * Like {@link #members}, but waits for an election to end, for up to the timeout. An election is
   * routine, and must not be mistaken for the loss of the quorum.
   */
  public ClusterApi.MemberList membersAfterElection() {
    return transport.repeatWhile(this::survey, ClusterApi.MemberList::isElecting);
  }

  private ClusterApi.MemberList survey() {
    return transport.read(ClusterApi.MemberList.class, Call.get("/v1/members"));
  }

  /** Returns the status of the member that serves the request. Works without a quorum. */
  public ClusterApi.Member status() {
    return transport.read(ClusterApi.Member.class, Call.get("/v1/status"));
  }

  /** Takes a snapshot on the member that serves the request, and compacts its log. */
  public LogPosition takeSnapshot() {
    return transport.readWithoutFailover(LogPosition.class, Call.of("POST", "/v1/snapshot"));
  }

  /**
   * Makes every member replace its log entries and snapshots with one new snapshot.
   *
   * @throws Fault {@code COMPACTION_INCOMPLETE}, which names the members that did not
   */
  public ClusterApi.Compacted compact() {
    return transport.readWithoutFailover(
        ClusterApi.Compacted.class, Call.of("POST", "/v1/compaction"));
  }

  /**
   * Raises the cluster version to the highest one that the members support. After that, they cannot
   * be rolled back to an older release.
   *
   * @throws Fault {@code UPGRADE_BLOCKED}, which names the members that are unreachable or run an
   *     older release
   */
  public ClusterApi.Upgraded upgrade() {
    return transport.read(ClusterApi.Upgraded.class, Call.of("POST", "/v1/cluster/upgrade"));
  }

  /**
   * Removes a member, which may be down. Returns once the member has been removed.
   *
   * @throws Fault {@code MEMBER_UNKNOWN} if no member has this name, or {@code MEMBERS_MISSING} if
   *     the remaining members would not have a quorum
   */
  public void removeMember(String name) {
    ClusterApi.Member removed =
        members().stream()
            .filter(member -> member.name().equals(name))
            .findFirst()
            .orElseThrow(() -> ClusterError.MEMBER_UNKNOWN.fault("No member is named %s.", name));
    transport.write(Call.of("DELETE", "/v1/members/" + removed.id()));
  }

  /** Returns the writers that are registered under a key, sorted by slot. */
  public List<KeyApi.Writer> writers(DekId key) {
    return transport
        .pages(
            KeyApi.WriterList.class, WRITERS + "?key=" + key + "&after=", KeyApi.WriterList::next)
        .flatMap(page -> page.writers().stream())
        .toList();
  }

  /**
   * Registers an epoch for a writer by hand. Members register their own.
   *
   * @throws Fault {@code SLOT_TAKEN}, {@code WRITER_CLONED} or {@code EPOCH_ROLLBACK} if the
   *     registry refuses it
   */
  public KeyApi.RegisterResponse registerWriter(String name, KeyApi.RegisterRequest epoch) {
    return transport.read(
        KeyApi.RegisterResponse.class, Call.of("POST", Call.path(WRITERS, name), epoch));
  }

  /**
   * Initializes a new cluster, with the node at the first address as its only member. It starts at
   * the highest cluster version that the node supports.
   */
  public ClusterApi.InitResponse init() {
    return initialize("new");
  }

  /**
   * Initializes a new cluster from a backup. The node must have the KEK of the cluster that was
   * backed up. Policies and roles are restored as they were when the backup was taken.
   *
   * @param keepTokens whether the backup's tokens stay valid, including any that have been revoked
   *     since. If false, this client must not authenticate with one of them
   */
  public ClusterApi.InitResponse init(Path backup, boolean keepTokens) throws IOException {
    new BackupTransfer(transport).upload(backup, "/v1/cluster/backup");
    return initialize("backup&keep_tokens=" + keepTokens);
  }

  /**
   * Has the current member build a new cluster from a backup. The running cluster is unaffected
   * until {@link #commitRestore}, which must follow within an hour.
   *
   * @param keepTokens as for {@link #init(Path, boolean)}
   * @return the id of the new cluster
   */
  public String prepareRestore(Path backup, boolean keepTokens) throws IOException {
    ClusterApi.RestoreRequest request =
        new ClusterApi.RestoreRequest(
            MoreFiles.asByteSource(backup).hash(Hashing.sha256()).toString(),
            Files.size(backup),
            keepTokens);
    new BackupTransfer(transport).upload(backup, RESTORE);
    return transport
        .readWithoutFailover(ClusterApi.InitResponse.class, Call.of("POST", RESTORE, request))
        .cluster();
  }

  /**
   * Discards the current state, and returns once the prepared cluster has a leader.
   *
   * @throws Fault {@code OUTCOME_UNKNOWN} if it may still take over. After any other fault, it will
   *     not
   */
  public void commitRestore(String cluster) {
    BooleanSupplier hasStarted = () -> !membersOf(cluster).isEmpty();
    try {
      var unused =
          transport.readWithoutFailover(
              Api.WriteResponse.class, Call.of("POST", Call.path(RESTORE, cluster)));
    } catch (Fault e) {
      if (e.sentinel() != CoreError.OUTCOME_UNKNOWN) {
        throw e;
      }
      transport.await(
          hasStarted,
          "If the restore was committed, it finishes by itself, and `pawl members --json` shows cluster %s. Otherwise, the state is unchanged."
              .formatted(cluster));
    }
    transport.awaitBulk(
        hasStarted,
        "The restore is committed, but cluster %s has not started yet. See the members' logs."
            .formatted(cluster));
  }

  /** Returns the clusters that this one has replaced in restores. */
  public List<ClusterApi.Predecessor> predecessors() {
    return transport
        .read(ClusterApi.ClusterList.class, Call.get("/v1/cluster/predecessors"))
        .clusters();
  }

  /** Waits until these nodes have joined a restored cluster. */
  public void awaitMembers(String cluster, Set<String> names) {
    transport.awaitBulk(
        () -> membersOf(cluster).containsAll(names),
        "The state is restored, but not all of %s have rejoined yet. See `pawl members`."
            .formatted(names));
  }

  /** The members that know their leader. Empty if the current node is restarting. */
  private List<String> membersOf(String cluster) {
    try {
      return members().stream()
          .filter(
              member ->
                  member.cluster().equals(Optional.of(cluster))
                      && member.toStatus().leader().isPresent())
          .map(ClusterApi.Member::name)
          .toList();
    } catch (Fault e) {
      if (e.sentinel().kind().retry() == Kind.Retry.NEVER) {
        throw CoreError.OUTCOME_UNKNOWN.fault(
            e, "The progress of the restore is not visible. %s", e.detail());
      }
      return List.of();
    }
  }

  /**
   * Initializes a new cluster from the data of the node at the first address, after the old one has
   * lost its quorum or was moved.
   *
   * @throws Fault {@code RECOVERY_UNSAFE} if that could lose an acknowledged write
   */
  public ClusterApi.InitResponse recover() {
    return initialize("data");
  }

  /** Like {@link #recover}, but accepts the loss of writes that the node does not have. */
  public ClusterApi.InitResponse forceRecovery() {
    return initialize("data&force=true");
  }

  private ClusterApi.InitResponse initialize(String source) {
    ClusterApi.InitResponse response =
        transport.readWithoutFailover(
            ClusterApi.InitResponse.class, Call.of("POST", "/v1/cluster?from=" + source));
    transport.await(
        this::hasOwnKeys,
        "Cluster %s was created, but its leader has not generated its keys yet."
            .formatted(response.cluster()));
    return response;
  }

  private boolean hasOwnKeys() {
    return transport.read(KeyApi.KeyList.class, Call.get("/v1/keys")).keys().stream()
        .anyMatch(key -> key.origin().isEmpty());
  }

  /**
   * Writes a backup of the cluster to a new file with mode 0600. It contains all values with their
   * history, the writer registry and the wrapped keys, and includes every write that was
   * acknowledged before this call.
   */
  public ClusterApi.Backup backup(Path file) throws IOException {
    return backup(file, (bytes, totalBytes) -> {});
  }

  /** Like {@link #backup(Path)}, and reports the progress of the download. */
  public ClusterApi.Backup backup(Path file, TransferListener listener) throws IOException {
    return new BackupTransfer(transport).download(file, listener);
  }
}
