// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.registry.Incarnation;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.registry.WriterRow;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Issues a process's nonces under any number of keys, in constant memory. All keys share one
 * counter, which never repeats. The process does not remember its epochs. It registers all of them
 * with one incarnation, and recognizes its rows in the registry by that incarnation. Thread-safe.
 *
 * <p>Two counters with the same incarnation would issue the same nonces. The incarnation therefore
 * consists of the current revision as well as a random number. Every registration advances the
 * revision, so a later process gets a different incarnation even if it draws the same random
 * number.
 */
public final class SharedCounter {
  private final ClusterId cluster;
  private final Incarnation incarnation;
  private final AtomicLong next = new AtomicLong(NonceSequence.FIRST);

  /**
   * @param revision the current revision, read after a read barrier
   * @param random tells apart processes that start at the same revision
   */
  public SharedCounter(ClusterId cluster, long revision, long random) {
    this.cluster = cluster;
    this.incarnation = new Incarnation(revision, random);
  }

  /** The incarnation to register with. */
  public Incarnation incarnation() {
    return incarnation;
  }

  /**
   * Returns the nonces of the row's latest epoch, or empty if another incarnation registered that
   * epoch.
   *
   * @param row a committed row of the registry, under this key
   */
  public Optional<NonceSequence> nonces(DekId key, WriterRow row) {
    if (!row.incarnation().equals(incarnation)) {
      return Optional.empty();
    }
    Registration granted = new Registration(key, row.owner(), row.lastEpoch(), incarnation);
    return Optional.of(new NonceSequence(cluster, granted, next));
  }

  /** How many nonces it has issued under all keys together, as an unsigned number. */
  public long noncesIssued() {
    return next.get() - NonceSequence.FIRST;
  }
}
