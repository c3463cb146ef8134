// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.keys;

import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.replica.keys.KekChoice;
import io.pawl.core.internal.replica.keys.KeyGenerator;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.machine.State;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.system.Entropy;
import java.util.Optional;
import java.util.function.Consumer;

/// Refuses to run a member whose two KEKs are swapped. While its KEK is being replaced, a node has
/// both the new one and the old one, and their order says which is which.
///
/// The check needs the key ring. A store that was rebuilt, or has lost commits in a crash, has none
/// until the log has been replayed. The check is therefore repeated on the running member until it
/// has passed once.
public final class KekOrderCheck {
  private final Kek kek;
  private final MemberIdentity member;
  private final State stored;
  private final Consumer<Fault> onSwapped;
  private volatile boolean hasPassed;

  public KekOrderCheck(Kek kek, MemberIdentity member, State stored, Consumer<Fault> onSwapped) {
    this.kek = kek;
    this.member = member;
    this.stored = stored;
    this.onSwapped = onSwapped;
    this.hasPassed = !KekChoice.isReplacing(kek);
  }

  /// Runs the check before the member starts. It also tests the new KEK, so that a broken one is
  /// found before it must wrap the keys.
  ///
  /// @param mayBootstrap whether the member may start a new database, which must have only one KEK
  public void requireNotSwapped(Entropy entropy, DataDirectory directory, boolean mayBootstrap) {
    if (hasPassed) {
      return;
    }
    KeyGenerator.check(kek, entropy);
    checkIfRingExists();
    if (!hasPassed && mayBootstrap && directory.logOf(member).summarize().members().isEmpty()) {
      KekChoice.requireSingle(kek);
    }
  }

  /// Repeats the check on a running member. If the KEKs are swapped, reports that and returns
  /// false.
  public boolean permitsKeys() {
    try {
      checkIfRingExists();
    } catch (Fault fault) {
      // The replica reports any other problem with the KEKs or the store.
      if (fault.sentinel() == KekError.KEKS_SWAPPED) {
        onSwapped.accept(fault);
        return false;
      }
    }
    return true;
  }

  /// Checks the KEKs against the store's key ring, unless there is none yet, or they have passed
  /// already.
  ///
  /// @throws Fault `KEKS_SWAPPED`, or a failure of a KEK
  private void checkIfRingExists() {
    if (!hasPassed) {
      Optional<KeyRing> ring = KeyRing.storedIn(stored);
      ring.ifPresent(new KekChoice(kek, member.clusterId())::requireOrder);
      hasPassed = ring.isPresent();
    }
  }
}
