// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.row.Table;
import io.pawl.domain.wire.ByteReader;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A self-contained part of the state machine: some commands, the tables that they change, and the
 * reasons for which they are refused. Like its commands, a slice must be deterministic.
 */
public interface Slice {
  /**
   * The decoders of its commands, by opcode. Each reads what follows the opcode, and must be
   * strict: one that skipped unknown bytes would let members diverge.
   */
  Map<Integer, Function<ByteReader, Command>> commands(Slices all);

  /** Every table that it writes. */
  List<Table> tables(Slices all);

  /** Every refusal that it defines. A stored refusal cannot be decoded unless it is listed. */
  List<RefusalCode> refusals();

  /** The decoders of its guards, by their first byte. */
  default Map<Integer, Function<ByteReader, Guard>> guards(Slices all) {
    return Map.of();
  }

  /** Throws {@link IllegalArgumentException} if the slices that it consults conflict. */
  default void validate(Slices all) {}

  /** Removes what has aged out. Runs whenever another {@code interval} revisions have passed. */
  default void cleanUp(Transaction tx, int interval) {}

  /**
   * Adapts the state of a backup to a new cluster.
   *
   * @param keepCredentials whether the backup's credentials stay valid, although some may have been
   *     revoked since it was taken
   */
  default void restore(Transaction tx, boolean keepCredentials) {}
}
