// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.rocksdb;

import com.google.common.collect.Sets;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.ports.GuardedStore;
import io.pawl.ports.WriterRegistryStore;
import io.pawl.ports.file.ClosedFiles;
import io.pawl.ports.file.FolderLock;
import io.pawl.ports.file.ResourceStack;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** The {@code rocksdb} storage engine. */
public final class RocksEngine implements WriterRegistryStore.Engine {
  private static final String LOCK = "pawl.lock";

  /**
   * The files that list the SSTs. They need a checksum of their own: RocksDB mistakes a corrupted
   * manifest tail for a torn write and silently reverts to an older state, and some corruptions
   * make it read the same record forever.
   */
  private static final String MANIFEST = "{CURRENT,MANIFEST-*}";

  @Override
  public String name() {
    return "rocksdb";
  }

  @Override
  public WriterRegistryStore open(Path folder) {
    loadLibrary();
    ResourceStack opened = new ResourceStack();
    try {
      opened.add(FolderLock.acquire(folder, LOCK));
      ClosedFiles manifest = new ClosedFiles(folder, MANIFEST);
      if (manifest.state() == ClosedFiles.State.CHANGED) {
        throw new Fault(
            Sentinel.STORE_CORRUPTED, "The store in " + folder + " failed its integrity check.");
      }
      RocksOptions options = opened.add(new RocksOptions());
      manifest.opened();
      RocksDB rows = opened.add(openRows(options, folder));
      return new GuardedStore(new RocksStore(rows, options, manifest, opened));
    } catch (IOException e) {
      opened.closeAfter(e);
      throw new Fault(Sentinel.STORE_UNAVAILABLE, "Cannot open " + folder + ".", e);
    } catch (RuntimeException e) {
      opened.closeAfter(e);
      throw e;
    }
  }

  /** Loads the native library, which RocksDB first has to extract to the temporary directory. */
  private static void loadLibrary() {
    try {
      RocksDB.loadLibrary();
    } catch (RuntimeException | UnsatisfiedLinkError e) {
      throw new Fault(
          Sentinel.STORE_UNSUPPORTED, "Cannot load the RocksDB native library: " + e, e);
    }
  }

  private static RocksDB openRows(RocksOptions options, Path folder) throws IOException {
    try {
      return RocksDB.open(options.database(), folder.toString());
    } catch (RocksDBException e) {
      Fault failure = fault("open " + folder, e);
      if (failure.sentinel() == Sentinel.STORE_CORRUPTED && isOfAnotherVersion(folder)) {
        throw new Fault(
            Sentinel.STORE_UNSUPPORTED,
            folder + " was written by a different version of RocksDB.",
            e);
      }
      throw failure;
    }
  }

  /**
   * RocksDB reports a newer file format as corruption. To tell the two apart, this checks the
   * version that each successful open records in a new OPTIONS file.
   */
  private static boolean isOfAnotherVersion(Path folder) throws IOException {
    try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, "OPTIONS-*")) {
      SortedSet<Path> files = Sets.newTreeSet(found);
      return !files.isEmpty()
          && !Files.readString(files.last()).contains("=" + RocksDB.rocksdbVersion() + "\n");
    }
  }

  /**
   * Translates an exception. Only the status {@code Corruption} proves that the files are
   * corrupted; after any other, they may be intact. {@code action} completes the sentence "RocksDB
   * could not ...".
   */
  static Fault fault(String doing, RocksDBException e) {
    @Nullable Status status = e.getStatus();
    boolean damaged = status != null && status.getCode() == Status.Code.Corruption;
    return new Fault(
        damaged ? Sentinel.STORE_CORRUPTED : Sentinel.STORE_UNAVAILABLE,
        "RocksDB could not %s: %s.".formatted(doing, e.getMessage()),
        e);
  }
}
