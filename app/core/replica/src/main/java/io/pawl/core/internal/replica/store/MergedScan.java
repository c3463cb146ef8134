// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Merges one scan of an {@link EncryptedStore}'s engine with the rows whose keys are secret. The
 * engine reads a consistent snapshot, so the digest in it covers exactly its rows, however many
 * commits follow.
 *
 * <p>A complete scan holds commits back until the engine returns the digest, which is its first
 * row, so that both sources show the same commit. Other scans do not, because an engine may need
 * long to find their first row among deleted ones. Each table comes from only one source.
 */
final class MergedScan implements BiPredicate<Bytes, Bytes> {
  private final EncryptedStore store;
  private final RowCipher cipher;
  private final Bytes from;
  private final SecretKeys.Cursor secretRows;
  private final BiPredicate<Bytes, Bytes> visitor;

  private Optional<Long> expectedSum = Optional.empty();
  private long sum;
  private boolean isStopped;

  MergedScan(
      EncryptedStore store,
      RowCipher cipher,
      Bytes from,
      SecretKeys.Cursor secretRows,
      BiPredicate<Bytes, Bytes> visitor) {
    this.store = store;
    this.cipher = cipher;
    this.from = from;
    this.secretRows = secretRows;
    this.visitor = visitor;
  }

  void run(WriterRegistryStore engine) {
    // A page in the middle of a secret table needs no scan of the engine.
    cipher.secretTableOf(from).ifPresent(table -> visitSecretRows(key -> key.startsWith(table)));
    if (!isStopped) {
      // The start key may be too long for the engine. Truncating it starts the scan early, and
      // test() skips the extra rows.
      engine.scan(from.prefix(WriterRegistryStore.MAX_KEY_BYTES), this);
    }
    visitSecretRows(key -> true);
    if (from.isEmpty() && !isStopped) {
      EncryptedStore.requireDigest(expectedSum, sum);
    }
  }

  @Override
  public boolean test(Bytes storedKey, Bytes storedRow) {
    store.resumeCommits();
    if (storedKey.equals(EncryptedStore.DIGEST)) {
      expectedSum = Optional.of(store.readDigest(storedRow));
    } else if (EncryptedStore.belongsToState(storedKey) && storedKey.compareTo(from) >= 0) {
      if (from.isEmpty()) {
        sum += cipher.fingerprint(storedKey, storedRow);
      }
      if (!RowCipher.isEncrypted(storedKey)) {
        visitSecretRows(key -> key.compareTo(storedKey) < 0);
        isStopped = isStopped || !visitor.test(storedKey, cipher.decryptRow(storedKey, storedRow));
      }
    }
    return !isStopped;
  }

  private void visitSecretRows(Predicate<Bytes> isInRange) {
    isStopped = isStopped || !secretRows.visitWhile(isInRange, store.decrypting(visitor));
  }
}
