// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.ports.kek.Kek;
import java.util.List;
import java.util.stream.Stream;

/// Matches a node's KEKs with a key ring. During a replacement, a node has a new and an old KEK,
/// and the ring decides which of them wraps keys. Methods may block on a KEK.
///
/// The order of the node's settings must not decide that. If the two were swapped, a replacement
/// would appear to succeed, and the operator would delete the only KEK that opens the data.
public final class KekChoice {
  private final Kek configured;
  private final ClusterId cluster;

  /// @param configured the node's only KEK, or a [pair][Kek#all] of the new and the old one
  /// @param cluster the cluster that the ring belongs to
  public KekChoice(Kek configured, ClusterId cluster) {
    this.configured = configured;
    this.cluster = cluster;
  }

  /// Whether the node has a new and an old KEK. The same key in two places counts as one.
  public static boolean isReplacing(Kek configured) {
    return configured.all().stream().map(Kek::id).distinct().count() > 1;
  }

  /// Refuses to start a new database with two KEKs. It has no key ring yet, so [#requireOrder]
  /// could not detect that they are swapped.
  ///
  /// @throws Fault `KEKS_SWAPPED`
  public static void requireSingle(Kek configured) {
    if (isReplacing(configured)) {
      throw KekError.KEKS_SWAPPED.fault(
          "A new database has no KEK to replace. Create it with one KEK, and start it once before you replace that KEK.");
    }
  }

  static KekId idOf(Kek kek) {
    return KekId.parse(kek.id());
  }

  Kek newKek() {
    return configured.all().getFirst();
  }

  /// The KEK that is being replaced, or the only one.
  Kek oldKek() {
    return configured.all().getLast();
  }

  /// Returns the KEK that wraps the ring, and must therefore wrap every new key.
  ///
  /// @throws Fault `KEK_MISMATCH` if this node lacks it
  public Kek wrapping(KeyRing ring) {
    // If no KEK has the ring's id, try to unwrap with each. The KEK may be the right one all the
    // same, because the id of a key service changes with its URL.
    return configured.all().stream()
        .filter(kek -> ring.currentKek().equals(idOf(kek)))
        .findFirst()
        .or(() -> Stream.of(oldKek(), newKek()).filter(kek -> unwrapsAny(kek, ring)).findFirst())
        .orElseThrow(() -> KekError.KEK_MISMATCH.fault("No configured KEK wraps the key ring."));
  }

  private boolean unwrapsAny(Kek kek, KeyRing ring) {
    return ring.keys().stream().anyMatch(key -> unwraps(kek, key));
  }

  private boolean unwraps(Kek kek, RingKey key) {
    return kek.canUnwrap(KeyBinding.of(key, cluster), key.wrapped());
  }

  /// Refuses a new KEK that is the old key under another id, as when two URLs lead to one key
  /// service. After such a replacement, the operator would delete the old KEK, and with it the new
  /// one.
  void requireDistinct(KeyRing ring) {
    if (ring.keys().stream().allMatch(key -> unwraps(newKek(), key))) {
      throw ClusterError.NEW_KEK_REQUIRED.fault(
          "KEKs %s and %s are the same key. To reach a key at a new address, configure only that address.",
          newKek().id(), oldKek().id());
    }
  }

  boolean isReplacing() {
    return isReplacing(configured);
  }

  /// Whether the node has a new KEK that does not wrap the ring yet.
  boolean awaitsRewrap(KeyRing ring) {
    return isReplacing() && !wrapping(ring).id().equals(newKek().id());
  }

  /// Checks that two KEKs describe a replacement that is either yet to happen, or has happened.
  ///
  /// @throws Fault `KEKS_SWAPPED`
  public void requireOrder(KeyRing ring) {
    if (!isReplacing()) {
      return;
    }
    List<KekId> former = ring.kekHistory().former();
    if (former.contains(idOf(newKek()))) {
      throw KekError.KEKS_SWAPPED.fault(
          "KEK %s is configured as the new one, but has been replaced already. The cluster needs KEK %s.",
          newKek().id(), ring.currentKek());
    }
    // If the new KEK already wraps the ring, it must have replaced the old one.
    if (!awaitsRewrap(ring) && !former.contains(idOf(oldKek()))) {
      throw KekError.KEKS_SWAPPED.fault(
          "The cluster needs KEK %s, which is configured as the new one. It has no record of KEK %s, which is configured as the old one.",
          newKek().id(), oldKek().id());
    }
  }
}
