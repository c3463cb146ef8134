// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.restore;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.core.internal.replica.keys.UnwrappedKeys;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.EnvelopeOwner;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.Slices;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.WriteLimits;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.error.AdminError;
import io.pawl.secrets.server.backup.BackupReader;
import io.pawl.secrets.server.state.policy.PolicyTable;
import io.pawl.secrets.server.state.restore.RestoreChange.Stage;
import io.pawl.secrets.server.state.restore.RestoreTable;
import io.pawl.secrets.server.state.restore.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Turns each part of a backup into a batch of rows under this cluster's active storage key. The
 * restored state thus needs none of the backup's keys, which may have been retired. Thread-safe.
 */
final class Upload implements AutoCloseable {
  /**
   * @param length the length of the backup
   * @param maxRows the number of rows that every member has the memory for
   * @param operator the principal that restores it
   */
  record Terms(long length, LongSupplier maxRows, boolean keepCredentials, String operator) {}

  private final long id;
  private final Terms terms;
  private final UnwrappedKeys memberKeys;
  private final Slices slices;
  private final ClusterVersion clusterVersion;

  private @Nullable BackupReader reader;
  private boolean isUsable = true;
  private long received;
  private long stagedRows;
  private long backupRevision;
  private ClusterVersion backupVersion = ClusterVersion.INITIAL;

  /** The latest batch and the offset of its part, for a request that is retried. */
  private @Nullable Stage latest;

  private long latestOffset;

  Upload(long id, Terms terms, UnwrappedKeys memberKeys, State state) {
    this.id = id;
    this.terms = terms;
    this.memberKeys = memberKeys;
    this.slices = state.slices();
    this.clusterVersion = state.clusterVersion();
  }

  long id() {
    return id;
  }

  /** Returns the command that stages the next part. May block on the KEK. */
  synchronized Stage stage(long offset, Bytes part, Sealer sealer) {
    if (latest != null && offset == latestOffset) {
      return latest;
    }
    if (!isUsable) {
      throw AdminError.RESTORE_INTERRUPTED.fault("The upload has failed or ended.");
    }
    checkArgument(
        offset == received && !part.isEmpty() && offset + part.length() <= terms.length(),
        "The next part starts at %s, and the backup ends at %s.",
        received,
        terms.length());
    isUsable = false; // If this part fails, the reader cannot continue.
    BackupReader backup = reader == null ? new BackupReader(part, memberKeys) : reader;
    reader = backup;
    received += part.length();
    boolean isLast = received == terms.length();
    List<Row> rows = new ArrayList<>();
    backup.read(
        part,
        isLast,
        (key, row) -> {
          slices.requireTableOf(key);
          inspect(key, row);
          if (RestoreTable.belongsInBackup(key, row) && isRestored(key)) {
            rows.add(new Row(key, reencrypt(key, row, backup, sealer)));
          }
        });
    if (isLast) {
      backupVersion.requireOpenable("The backup"); // The oldest backups have no version row.
    }
    for (Row row : rows) {
      requireWithinLimits(row);
      stagedRows += slices.tableOf(row.key()).map(table -> table.weightOf(row.key())).orElse(1);
    }
    long maxRows = terms.maxRows().getAsLong();
    if (stagedRows > maxRows) {
      throw StoreError.ROW_LIMIT_REACHED.fault(
          "The backup has more than %s rows, which is all that the member with the smallest heap has room for.",
          maxRows);
    }
    long number = latest == null ? 0 : latest.number() + 1;
    Optional<Long> revision = isLast ? Optional.of(backupRevision) : Optional.empty();
    latest = Stage.of(id, number, revision, rows, slices);
    latestOffset = offset;
    isUsable = true;
    return latest;
  }

  private void inspect(Bytes key, Bytes row) {
    if (key.equals(State.REVISION)) {
      backupRevision = Rows.number(row);
    } else if (key.equals(State.CLUSTER_VERSION)) {
      backupVersion = State.readClusterVersion(row);
      backupVersion.requireOpenable("The backup");
      backupVersion.requireSupported("The backup");
      if (backupVersion.isAfter(clusterVersion)) {
        throw CoreError.UPGRADE_REQUIRED.fault(
            "The backup needs cluster version %s.", backupVersion);
      }
    } else if (PolicyTable.suspends(key, row, terms.operator())) {
      // The current denials survive, so with those of the backup, no operator might be left.
      throw RequestError.NOT_PERMITTED.fault(
          "The backup denies %s, so restoring it would lock you out. Use the certificate of another operator.",
          terms.operator());
    }
  }

  /** The step that loads the row would be refused, after the current rows have been cleared. */
  private static void requireWithinLimits(Row row) {
    if (WriteLimits.check(row.key(), Optional.of(row.value())).isPresent()) {
      throw CoreError.WRITE_LIMIT_EXCEEDED.fault(
          "The backup has a row of %s bytes with a key of %s bytes. Only `pawl init --from` can restore it.",
          row.value().length(), row.key().length());
    }
  }

  private boolean isRestored(Bytes key) {
    return slices.tableOf(key).stream()
        .allMatch(table -> Stage.isRestored(table, terms.keepCredentials()));
  }

  private Bytes reencrypt(Bytes key, Bytes row, BackupReader backup, Sealer sealer) {
    Bytes result = row;
    for (EnvelopeOwner slice : slices.implementing(EnvelopeOwner.class)) {
      result = slice.reencrypt(key, result, sealer.key(), old -> backup.reseal(old, sealer));
    }
    return result;
  }

  /** Zeroes the backup's keys. */
  @Override
  public synchronized void close() {
    isUsable = false;
    if (reader != null) {
      reader.close();
    }
  }
}
