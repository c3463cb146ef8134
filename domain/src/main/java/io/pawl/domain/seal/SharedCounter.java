// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.writer.Incarnation;
import io.pawl.domain.writer.Registration;
import io.pawl.domain.writer.WriterRow;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Issues a process's nonces under any number of keys, in constant memory. All keys share one
 * counter, which never repeats, and one incarnation, by which the process recognizes its epochs in
 * the registry. Thread-safe.
 *
 * <p>No other counter may have the same incarnation. A later process's incarnation differs even if
 * its random numbers do not, because it includes a revision, which every registration advances.
 */
public final class SharedCounter {
  private final ClusterId cluster;
  private final Incarnation.Present incarnation;
  private final AtomicLong next = new AtomicLong(NonceSequence.FIRST);

  /**
   * @param revision the current revision, read after a read barrier
   * @param random tells apart processes that start at the same revision
   */
  public SharedCounter(ClusterId cluster, long revision, long random) {
    this.cluster = cluster;
    this.incarnation = new Incarnation.Present(revision, random);
  }

  /** The incarnation to register with. */
  public Incarnation.Present incarnation() {
    return incarnation;
  }

  /**
   * Returns nonces of a row's latest epoch, if it was granted to this counter.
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
