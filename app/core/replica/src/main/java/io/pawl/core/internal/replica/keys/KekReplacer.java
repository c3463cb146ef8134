// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.core.internal.replica.cluster.ClusterView;
import io.pawl.core.internal.replica.jobs.Proposer;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.key.KekHistory;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Result;
import io.pawl.domain.rotation.KekChange;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Report;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Replaces the KEK, and with it every data key:
///
/// 1. **Rewrap** the key ring with the new KEK. From then on, the state machine refuses a key that
///    was wrapped with the old one.
/// 2. **[Rekey][Rekey],** beginning at a revision after the rewrap. The keys that remain were
///    therefore never wrapped with the old KEK. The rekey's erasure also removes the old keys from
///    the members' files, in both of their wrapped forms.
/// 3. **Release** the old KEK, which tells the operator that the replacement has finished.
///
/// The ring does not record when it was rewrapped, so it cannot show which of its keys the old KEK
/// has wrapped. A repeated replacement therefore skips only the rewrap, and always rekeys. For the
/// same reason, no other erasure releases a KEK.
///
/// Between the rewrap and the erasure, the new KEK wraps the old keys. A copy of a file from that
/// interval therefore lets the new KEK decrypt earlier files. Avoiding that would take either a
/// second rekey before the rewrap, or a ring that needs two KEKs at once.
///
/// @param propose appends a command on this member's own behalf
public record KekReplacer(
    KeyGenerator generator,
    ClusterView cluster,
    Rekey rekey,
    Function<Command, CompletableFuture<Result>> propose)
    implements KeyProcedure {

  /// Rewraps the ring, unless an earlier attempt did, and begins the rekey.
  @Override
  public CompletableFuture<Rekey.Progress> begin(Proposer request) {
    return request
        .resume(requireAllReady())
        .thenCompose(ready -> request.blocking(() -> needsRewrap(ring(request))))
        .thenCompose(needsRewrap -> needsRewrap ? rewrap(request) : completedFuture(null))
        .thenApply(rewrapped -> Rekey.beginningAt(request.state()));
  }

  /// Takes the rekey's next step, and releases the old KEK after the last one.
  @Override
  public CompletableFuture<Rekey.Progress> step(long since, Proposer request) {
    // Read this first, so that the release is refused if the KEK changes during the erasure.
    KekHistory history = ring(request).kek();
    return rekey
        .step(since, request)
        .thenCompose(progress ->
            progress.stage() == Rekey.Stage.DONE
                ? request.resume(release(history)).thenApply(released -> progress)
                : completedFuture(progress));
  }

  private CompletableFuture<?> requireAllReady() {
    return cluster
        .memberStatuses()
        .thenAccept(members -> members.forEach(this::requireNewKek))
        .thenCompose(haveNewKek -> rekey.erasure().checkAll());
  }

  private void requireNewKek(Report report) {
    String node = report.member().node();
    MemberStatus status =
        report
            .status()
            .orElseThrow(() -> ClusterError.MEMBERS_NOT_READY.fault(node + " is unreachable."));
    // A member lists its new KEK first.
    if (status.kekIds().indexOf(generator.keys().kekChoice().newKek().id()) != 0) {
      throw ClusterError.MEMBERS_NOT_READY.fault(node + " does not have the new KEK.");
    }
  }

  /// Throws unless this member's KEKs describe a replacement. May block on a KEK.
  private boolean needsRewrap(KeyRing ring) {
    KekChoice keks = generator.keys().kekChoice();
    keks.requireOrder(ring);
    boolean isUnfinished = ring.kek().unreleased() > 0;
    // With only the old KEK, a success would invite the caller to destroy the KEK that is in use.
    if (!KekChoice.isReplacing(keks.configured()) && !isUnfinished) {
      throw ClusterError.MEMBERS_NOT_READY.fault(
          "This node has only one KEK, %s, which already wraps the keys. A replacement needs a different KEK too.",
          keks.newKek().id());
    }
    return keks.awaitsRewrap(ring);
  }

  /// Completes once this member has applied the rewrap. Checks the disks first, because a rekey
  /// that waits for space would leave the old keys under the new KEK for that long.
  private CompletableFuture<Void> rewrap(Proposer request) {
    return rekey
        .erasure()
        .requireRoomOnAll()
        .thenCompose(hasRoom -> request.blocking(() -> generator.rewrap(ring(request))))
        .thenCompose(request::propose)
        .thenAccept(Result::orThrow)
        .thenCompose(committed -> request.barrier());
  }

  /// Does not propose through the request. An earlier attempt of this step may have used up the
  /// request's ID on a retirement, and the release would then pass for a duplicate.
  private CompletableFuture<?> release(KekHistory history) {
    return history.unreleased() == 0
        ? completedFuture(null)
        : propose.apply(new KekChange.Release(history.current())).thenAccept(Result::orThrow);
  }

  private static KeyRing ring(Proposer request) {
    return KeyRing.storedIn(request.state()).orElseThrow(UnwrappedKeys::noKeysYet);
  }
}
