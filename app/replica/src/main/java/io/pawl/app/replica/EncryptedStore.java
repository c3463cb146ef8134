// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.replica;

import com.google.common.collect.Maps;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.row.Rows;
import io.pawl.domain.row.Table;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.WriterRegistryStore;
import io.pawl.ports.error.StoreError;
import io.pawl.ports.support.RowPipe;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.IntConsumer;

/**
 * Encrypts every row on its way to the engine, and keeps a digest of all of them (ADR 0085).
 *
 * <p>A row that was forged, edited or moved fails with {@code STORE_CORRUPTED} when it is read. One
 * that was deleted, or replaced with an earlier version of itself, changes the digest, which every
 * scan from the first row to the last checks. Once the store is open, a {@link RowIndex} lets each
 * lookup detect such a row too.
 *
 * <p>Two rows belong to this class, and its scans skip them. They sort before every table.
 *
 * <pre>
 * "!!digest"   u64, the sum of the fingerprints of all other rows; encrypted like them
 * "!!key"      the store's key, wrapped by the KEK
 * </pre>
 */
public final class EncryptedStore implements WriterRegistryStore {
  static final Bytes DIGEST = Bytes.utf8("!!digest");
  static final Bytes KEY = Bytes.utf8("!!key");

  private final WriterRegistryStore store;
  private final RowCipher cipher;
  private final RowIndex index = new RowIndex();

  /** Held while the engine and the index may disagree. */
  private final Object commitLock = new Object();

  /** Whether the engine and the index may disagree, which includes after a failed commit. */
  private volatile boolean isCommitting;

  /** Confined to the thread that commits. */
  private long digest;

  private EncryptedStore(WriterRegistryStore store, RowCipher cipher) {
    this.store = store;
    this.cipher = cipher;
  }

  /** Durably sets up an empty store. */
  static EncryptedStore create(WriterRegistryStore store, RowCipher cipher, WrappedDek key) {
    EncryptedStore created = new EncryptedStore(store, cipher);
    created.commitKey(key);
    return created;
  }

  /** Verifies every row against the digest, and fills the index. */
  static EncryptedStore open(WriterRegistryStore store, RowCipher cipher) {
    EncryptedStore opened = new EncryptedStore(store, cipher);
    try (RowPipe rows = new RowPipe(opened::addToIndex)) {
      store.scan(
          Bytes.EMPTY,
          (storedKey, storedRow) -> {
            if (!storedKey.equals(DIGEST) && !storedKey.equals(KEY)) {
              rows.add(storedKey, storedRow);
            }
            return true;
          });
    }
    requireDigest(store.get(DIGEST).map(opened::readDigest), opened.digest);
    return opened;
  }

  private long readDigest(Bytes storedRow) {
    return Rows.number(cipher.decryptRow(DIGEST, storedRow));
  }

  private static void requireDigest(Optional<Long> stored, long sum) {
    if (!stored.equals(Optional.of(sum))) {
      throw StoreError.STORE_CORRUPTED.fault(
          "The store does not match its digest: rows were edited, deleted, or replaced with older ones.");
    }
  }

  private void addToIndex(Bytes storedKey, Bytes storedRow) {
    long fingerprint = cipher.fingerprint(storedKey, storedRow);
    index.put(cipher.hashKey(storedKey), fingerprint, isOverhead(storedKey));
    digest += fingerprint;
  }

  /**
   * Encrypts all rows under a new key, and returns the store that replaces this one. The key is
   * removed first and written last, so a crash in between leaves a store that counts as corrupted.
   */
  EncryptedStore rekey(RowCipher newCipher, WrappedDek newKey) {
    EncryptedStore rekeyed = new EncryptedStore(store, newCipher);
    store.commit(Map.of(KEY, Optional.empty()));
    BatchWriter writer = new BatchWriter(store);
    scan(
        Bytes.EMPTY,
        (key, row) -> {
          Bytes storedKey = newCipher.encryptKey(key);
          Bytes storedRow = newCipher.encryptRow(key, row);
          writer.put(cipher.encryptKey(key), Optional.empty());
          writer.put(storedKey, Optional.of(storedRow));
          rekeyed.addToIndex(storedKey, storedRow);
          return true;
        });
    writer.commit();
    rekeyed.commitKey(newKey);
    return rekeyed;
  }

  private void commitKey(WrappedDek key) {
    store.commit(Map.of(KEY, Optional.of(key.bytes()), DIGEST, digestRow(digest)));
    store.sync();
  }

  private Optional<Bytes> digestRow(long sum) {
    return Optional.of(cipher.encryptRow(DIGEST, Rows.u64(sum)));
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    Bytes storedKey = cipher.encryptKey(key);
    long keyHash = cipher.hashKey(storedKey);
    // During a commit, a scan may have shown a row that the index does not have yet.
    if (!isCommitting && index.get(keyHash) == RowIndex.ABSENT) {
      return Optional.empty();
    }
    Optional<Bytes> storedRow = store.get(storedKey);
    if (!matchesIndex(keyHash, storedKey, storedRow)) {
      storedRow = getBetweenCommits(keyHash, storedKey);
    }
    return storedRow.map(row -> cipher.decryptRow(key, row));
  }

  private Optional<Bytes> getBetweenCommits(long keyHash, Bytes storedKey) {
    synchronized (commitLock) {
      Optional<Bytes> storedRow = store.get(storedKey);
      if (!matchesIndex(keyHash, storedKey, storedRow)) {
        throw StoreError.STORE_CORRUPTED.fault(
            "A row of the store is missing, or is not the latest one.");
      }
      return storedRow;
    }
  }

  private boolean matchesIndex(long keyHash, Bytes storedKey, Optional<Bytes> storedRow) {
    return index.get(keyHash) == fingerprint(storedKey, storedRow);
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    Scan scan = new Scan(from, visitor);
    store.scan(cipher.secretTableOf(from).orElse(from), scan);
    scan.finish();
  }

  @Override
  public void commit(Map<Bytes, Optional<Bytes>> changes) {
    record Indexed(long keyHash, long fingerprint, boolean isOverhead) {}
    Map<Bytes, Optional<Bytes>> encrypted = Maps.newHashMapWithExpectedSize(changes.size() + 1);
    List<Indexed> indexed = new ArrayList<>(changes.size());
    long sum = digest;
    for (Map.Entry<Bytes, Optional<Bytes>> change : changes.entrySet()) {
      Bytes key = change.getKey();
      Bytes storedKey = cipher.encryptKey(key);
      Optional<Bytes> storedRow = change.getValue().map(row -> cipher.encryptRow(key, row));
      Indexed row =
          new Indexed(
              cipher.hashKey(storedKey), fingerprint(storedKey, storedRow), isOverhead(storedKey));
      sum += row.fingerprint() - index.get(row.keyHash());
      encrypted.put(storedKey, storedRow);
      indexed.add(row);
    }
    encrypted.put(DIGEST, digestRow(sum));
    synchronized (commitLock) {
      isCommitting = true;
      store.commit(encrypted);
      indexed.forEach(row -> index.put(row.keyHash(), row.fingerprint(), row.isOverhead()));
      isCommitting = false;
    }
    digest = sum;
  }

  private long fingerprint(Bytes storedKey, Optional<Bytes> storedRow) {
    return storedRow.isPresent() ? cipher.fingerprint(storedKey, storedRow.get()) : RowIndex.ABSENT;
  }

  private boolean isOverhead(Bytes storedKey) {
    Table.Content content =
        cipher.tableOf(storedKey).map(Table::content).orElse(Table.Content.DATA);
    return content != Table.Content.DATA && content != Table.Content.CREDENTIALS;
  }

  /** The number of rows of data and credentials. */
  public long dataRows() {
    return index.dataRows();
  }

  /** The number of all other rows, which no purge removes. */
  public long overheadRows() {
    return index.overheadRows();
  }

  /** The number of data rows whose fingerprints fit in memory. The store does not enforce it. */
  public long rowLimit() {
    return index.limit();
  }

  @Override
  public void sync() {
    store.sync();
  }

  @Override
  public void verifyFiles(IntConsumer pace) {
    store.verifyFiles(pace);
  }

  @Override
  public void close() {
    store.close();
  }

  /**
   * Decrypts the rows of one scan of the engine. A scan reads a consistent snapshot, so the digest
   * that it finds covers exactly the rows that it visits, however many commits follow.
   */
  private final class Scan implements BiPredicate<Bytes, Bytes> {
    private final Bytes from;
    private final BiPredicate<Bytes, Bytes> visitor;

    /** Rows with secret keys are stored in no useful order, so they wait here to be sorted. */
    private final NavigableMap<Bytes, Bytes> unsorted = new TreeMap<>();

    private Optional<Long> expectedSum = Optional.empty();
    private long sum;
    private boolean isStopped;

    Scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
      this.from = from;
      this.visitor = visitor;
    }

    @Override
    public boolean test(Bytes storedKey, Bytes storedRow) {
      if (storedKey.equals(DIGEST)) {
        expectedSum = Optional.of(readDigest(storedRow));
      } else if (!storedKey.equals(KEY)) {
        if (from.isEmpty()) {
          sum += cipher.fingerprint(storedKey, storedRow);
        }
        Bytes key = cipher.decryptKey(storedKey);
        Bytes row = cipher.decryptRow(key, storedRow);
        if (cipher.secretTableOf(key).isPresent()) {
          unsorted.put(key, row);
        } else {
          visitUnsorted();
          visit(key, row);
        }
      }
      return !isStopped;
    }

    private void visitUnsorted() {
      if (!unsorted.isEmpty()) {
        unsorted.tailMap(from).forEach(this::visit);
        unsorted.clear();
      }
    }

    private void visit(Bytes key, Bytes row) {
      isStopped = isStopped || !visitor.test(key, row);
    }

    void finish() {
      visitUnsorted();
      if (from.isEmpty() && !isStopped) {
        requireDigest(expectedSum, sum);
      }
    }
  }
}
