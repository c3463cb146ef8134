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

/// The operations that destroy keys: a retirement, a rekey and the replacement of the KEK. Every
/// member rewrites its files for them, so a request can take minutes. The requests are idempotent,
/// so they need no idempotency key, and any member can take a retry.
public final class KeyChanges {
  /// How long a rekey is retried at least, which allows for a member's restart.
  private static final Duration MIN_REKEY_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration RETRY_DELAY = Duration.ofMillis(500);

  /// Added to the remedy of a failed step, whose error may say that nothing has changed.
  private static final String UNFINISHED_REKEY =
      "Earlier steps of the rekey may have taken effect. Run it again to finish it.";

  private static final String UNFINISHED_REPLACEMENT =
      "The replacement has begun. Keep both KEKs, and run it again to finish it.";

  /// The refusals after which a step is retried. A restarting member or a full disk causes them.
  private static final Set<Sentinel> TEMPORARY_REFUSALS_OF_STEP =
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
  /// @throws Fault `KEY_ACTIVE` or `KEY_IN_LOG` if a key is still needed. The keys before it in the
  ///   list have then been retired, but may remain in the files
  public void retire(List<DekId> keys) {
    requireSupportedClusterVersion();
    for (int i = 0; i < keys.size(); i++) {
      // Only the last retirement rewrites the files, which erases all of the keys at once.
      boolean isLast = i == keys.size() - 1;
      String target = "retire?key=" + keys.get(i) + (isLast ? "" : "&defer_erasure=true");
      // KEY_IN_LOG can be temporary: just after a rotation, a member may still use the old key.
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

  /// Starts a procedure, and then requests one step at a time until it is done. Each request passes
  /// back the revision at which the procedure began.
  private void takeSteps(
      String procedure, String adviceIfUnfinished, Consumer<KeyApi.RekeyProgress> listener) {
    requireSupportedClusterVersion();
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
        progress =
            retry(
                timeout, TEMPORARY_REFUSALS_OF_STEP, () -> post(KeyApi.RekeyProgress.class, step));
      } catch (Fault fault) {
        throw Faults.withRemedy(fault, fault.remedy() + " " + adviceIfUnfinished);
      }
      listener.accept(progress);
    }
  }

  /// Refuses a cluster that this release could not open. Its members may accept a request without
  /// keeping the promises that this client makes for it, such as that of an erasure.
  ///
  /// @throws Fault `CLUSTER_TOO_OLD`
  private void requireSupportedClusterVersion() {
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

  /// Retries a request after a transient error, or one of the given refusals. The timeout starts
  /// with the first failure, because the first attempt alone may take much longer.
  private <T> T retry(Duration timeout, Set<Sentinel> temporaryRefusals, Supplier<T> request) {
    Stopwatch failing = Stopwatch.createUnstarted();
    while (true) {
      try {
        return request.get();
      } catch (Fault fault) {
        if (!isTransient(fault.sentinel(), temporaryRefusals)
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

  private static boolean isTransient(Sentinel error, Set<Sentinel> temporaryRefusals) {
    Kind.Retry retry = error.kind().retry();
    return retry.isAutomatic()
        || retry == Kind.Retry.IF_IDEMPOTENT
        || temporaryRefusals.contains(error);
  }
}
