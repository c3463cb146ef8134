// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import com.google.common.base.Stopwatch;
import com.google.common.collect.Comparators;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.internal.protocol.Api;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Faults;
import io.pawl.domain.fault.Kind;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.ClusterVersion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The changes to the keys for which every member rewrites its files. Their requests can take
/// minutes. They are idempotent, so they need no idempotency key, and any member can take a retry.
public final class KeyChanges {
  /// How long a rekey is retried at least, which allows for a member's restart.
  private static final Duration MIN_REKEY_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration RETRY_DELAY = Duration.ofMillis(500);

  /// An error may say that its request had no effect, but that request is only one step.
  private static final String UNFINISHED_REKEY =
      "Earlier steps of the rekey may have taken effect. Run it again to finish it.";

  private static final String UNFINISHED_REPLACEMENT =
      "The replacement has begun. Keep both KEKs, and run it again to finish it.";

  /// The refusals that a restarting member or a full disk causes.
  private static final Set<Sentinel> REKEY_OBSTACLES =
      Set.of(
          CoreError.KEY_RING_FULL,
          StoreError.DISK_SPACE_LOW,
          ClusterError.KEY_IN_LOG,
          ClusterError.MEMBERS_NOT_READY,
          ClusterError.COMPACTION_INCOMPLETE);

  private final HttpTransport transport;

  KeyChanges(HttpTransport transport) {
    this.transport = transport;
  }

  /// Removes keys from the cluster for good, and from every member's files.
  ///
  /// @throws Fault `KEY_ACTIVE` or `KEY_IN_LOG` if one is still needed. Those before it may then
  ///   remain in the files
  public void retire(List<DekId> keys) {
    requireRecentCluster();
    for (int i = 0; i < keys.size(); i++) {
      // Only the last retirement rewrites the files, which then lack all of the keys.
      String target =
          "retire?key=" + keys.get(i) + (i < keys.size() - 1 ? "&defer_erasure=true" : "");
      // Just after a rotation, a member may not have switched to the new raft key yet.
      retry(
          transport.connection().timeout(),
          Set.of(ClusterError.KEY_IN_LOG, StoreError.DISK_SPACE_LOW),
          () -> post(Api.WriteResponse.class, target));
    }
  }

  /// Replaces every key of the cluster, and erases from the members' files what has been removed.
  ///
  /// @param listener receives the progress before each step
  public void rekey(Consumer<KeyApi.RekeyProgress> listener) {
    takeSteps("rekey", UNFINISHED_REKEY, listener);
  }

  /// Replaces the KEK with the members' new one, and every key with it. Once this returns, no
  /// member needs the old KEK.
  ///
  /// @param listener receives the progress before each step of the rekey
  public void replaceKek(Consumer<KeyApi.RekeyProgress> listener) {
    takeSteps("replace-kek", UNFINISHED_REPLACEMENT, listener);
  }

  private void takeSteps(
      String procedure, String unfinished, Consumer<KeyApi.RekeyProgress> listener) {
    requireRecentCluster();
    Duration timeout = Comparators.max(transport.connection().timeout(), MIN_REKEY_TIMEOUT);
    KeyApi.RekeyProgress progress =
        retry(
            timeout,
            Set.of(ClusterError.MEMBERS_NOT_READY),
            () -> post(KeyApi.RekeyProgress.class, procedure));
    listener.accept(progress);
    while (!progress.isDone()) {
      String step = procedure + "?since=" + progress.since();
      try {
        progress = retry(timeout, REKEY_OBSTACLES, () -> post(KeyApi.RekeyProgress.class, step));
      } catch (Fault fault) {
        throw Faults.withRemedy(fault, fault.remedy() + " " + unfinished);
      }
      listener.accept(progress);
    }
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

  private <T extends Record> T post(Class<T> type, String target) {
    return transport.postToServingMember(type, "/v1/keys/" + target);
  }

  /// The timeout starts with the first failure, because the first attempt may take much longer.
  private <T> T retry(Duration timeout, Set<Sentinel> obstacles, Supplier<T> request) {
    Stopwatch failing = Stopwatch.createUnstarted();
    while (true) {
      try {
        return request.get();
      } catch (Fault fault) {
        if (!isTransient(fault.sentinel(), obstacles)
            || failing.elapsed().compareTo(timeout) >= 0) {
          throw fault;
        }
      }
      if (!failing.isRunning()) {
        failing.start();
      }
      Uninterruptibles.sleepUninterruptibly(RETRY_DELAY);
    }
  }

  private static boolean isTransient(Sentinel error, Set<Sentinel> obstacles) {
    Kind.Retry retry = error.kind().retry();
    return retry.isAutomatic() || retry == Kind.Retry.IF_IDEMPOTENT || obstacles.contains(error);
  }
}
