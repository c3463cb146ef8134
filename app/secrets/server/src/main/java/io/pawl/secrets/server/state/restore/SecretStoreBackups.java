// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.restore;

import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.TableEdits;
import io.pawl.secrets.server.state.token.PersonChange;
import java.util.List;
import java.util.stream.Stream;

/**
 * Converts the backups that the secret store took on earlier releases.
 *
 * <p>One conversion is too large for a single transaction: a backup from before Pawl 3.0 has no
 * records of the people who had signed in, so the leader {@linkplain PersonChange.Adopt adopts}
 * them from their tokens afterwards.
 */
public final class SecretStoreBackups implements Slice {
  /** The rows with which Pawl 1.1 handed over to a restored cluster. Nothing reads them. */
  private static final List<Bytes> HANDOVER_ROWS =
      Stream.of("!predecessors", "!restore-fence", "!successor").map(Bytes::utf8).toList();

  @Override
  public void declare(Schema schema) {
    schema.tables(TableSpec.Content.CLUSTER, HANDOVER_ROWS.stream().map(TableSpec::index).toList());
  }

  @Override
  public void convertBackup(CommandTransaction tx) {
    HANDOVER_ROWS.forEach(prefix -> TableEdits.removeCommitted(tx, prefix));
  }
}
