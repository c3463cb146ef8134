// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import io.pawl.core.internal.replica.cluster.Consensus;
import io.pawl.core.internal.replica.cluster.OperationContext;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.key.KekHistory;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.machine.State;
import io.pawl.domain.rotation.KekChange;
import io.pawl.ports.peers.Report;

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
public final class KekReplacer implements KeyProcedure {
  private final KeyGenerator generator;
  private final KeyDestruction destruction;
  private final Rekey rekey;
  private final Consensus consensus;

  public KekReplacer(
      KeyGenerator generator, KeyDestruction destruction, Rekey rekey, Consensus consensus) {
    this.generator = generator;
    this.destruction = destruction;
    this.rekey = rekey;
    this.consensus = consensus;
  }

  /// Rewraps the ring, unless an earlier attempt did, and begins the rekey.
  @Override
  public Rekey.Progress begin(OperationContext context) {
    State state = context.state();
    context.await(context.cluster().memberStatuses()).forEach(this::requireNewKek);
    destruction.requireErasable(context);
    if (context.withKek(() -> needsRewrap(UnwrappedKeys.ringOf(state)))) {
      // Check the space before the rewrap. A rekey that had to wait for space would prolong the
      // interval in which the new KEK wraps the old keys.
      destruction.requireRoomForErasure(context);
      context.propose(context.withKek(() -> generator.rewrap(UnwrappedKeys.ringOf(state))));
      context.barrier();
    }
    return Rekey.beginningAt(state);
  }

  /// Takes the rekey's next step, and releases the old KEK after the last one.
  @Override
  public Rekey.Progress step(long since, OperationContext context) {
    // Read this first, so that the release is refused if the KEK changes during the erasure.
    KekHistory history = UnwrappedKeys.ringOf(context.state()).kekHistory();
    Rekey.Progress progress = rekey.step(since, context);
    if (progress.stage() == Rekey.Stage.DONE && history.unreleasedCount() > 0) {
      // The release needs a request ID of its own. An earlier attempt of this step may have used up
      // the call's ID on a retirement, and the release would then pass for a duplicate.
      context.await(consensus.proposeOwn(new KekChange.Release(history.current()))).orThrow();
    }
    return progress;
  }

  private void requireNewKek(Report report) {
    String node = report.member().node();
    if (report.status().isEmpty()) {
      throw ClusterError.MEMBERS_NOT_READY.fault(node + " is unreachable.");
    }
    // A member lists its new KEK first.
    if (report.status().get().kekIds().indexOf(generator.kekChoice().newKek().id()) != 0) {
      throw ClusterError.NEW_KEK_REQUIRED.fault(node + " does not have the new KEK.");
    }
  }

  /// Throws unless this member's KEKs describe a replacement. May block on a KEK.
  private boolean needsRewrap(KeyRing ring) {
    KekChoice keks = generator.kekChoice();
    keks.requireOrder(ring);
    boolean isUnfinished = ring.kekHistory().unreleasedCount() > 0;
    // One KEK is enough only to finish an earlier replacement. Otherwise, nothing would be
    // replaced, and a success would invite the caller to destroy the KEK that is in use.
    if (!keks.isReplacing() && !isUnfinished) {
      throw ClusterError.NEW_KEK_REQUIRED.fault(
          "This node has only one KEK, %s, which already wraps the keys. A replacement needs a different KEK too.",
          keks.newKek().id());
    }
    return keks.awaitsRewrap(ring);
  }
}
