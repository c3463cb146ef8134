// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.rocksdb;

import com.google.common.base.Strings;
import com.google.common.base.Throwables;
import com.google.common.collect.Sets;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.DirectoryLock;
import io.pawl.ports.support.GuardedStore;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.support.ShutdownMarker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// The `rocksdb` storage engine. It loads the native library, locks a directory, checks the
/// manifest in it, and opens the database as a [RocksStore].
public final class RocksEngine implements WriterRegistryStore.Engine {
  private static final String LOCK_FILE = "pawl.lock";
  private static final String LIBRARY_DIRECTORY_VARIABLE = "ROCKSDB_SHAREDLIB_DIR";

  /// The files that list the SSTs. They need a checksum of their own: RocksDB mistakes a corrupted
  /// manifest tail for a torn write and silently reverts to an older state.
  private static final String MANIFEST_FILES = "{CURRENT,MANIFEST-*}";

  private static final Pattern RECORDED_VERSION =
      Pattern.compile("rocksdb_version=(\\d+\\.\\d+\\.\\d+)\n");

  @Override
  public String name() {
    return "rocksdb";
  }

  @Override
  public WriterRegistryStore open(Path directory) {
    check();
    return ResourceStack.ownedBy(resources -> {
      try {
        DirectoryLock lock = resources.add(DirectoryLock.acquire(directory, LOCK_FILE));
        ShutdownMarker marker = new ShutdownMarker(directory, MANIFEST_FILES);
        RocksFaults.requireUnchanged(marker);
        RocksOptions options = resources.add(new RocksOptions());
        marker.markOpen();
        RocksDB db = resources.add(openDatabase(options, directory));
        return new GuardedStore(new RocksStore(db, options, lock, marker, resources));
      } catch (IOException e) {
        throw StoreError.STORE_UNAVAILABLE.fault(e, "Cannot open %s.", directory);
      }
    });
  }

  @Override
  public WriterRegistryStore.ReadOnly openReadOnly(Path directory) {
    check();
    try {
      if (Manifest.isDamaged(directory)) {
        throw damagedManifest(directory);
      }
    } catch (IOException e) {
      throw StoreError.STORE_UNAVAILABLE.fault(e, "Cannot open %s.", directory);
    }
    return ReadOnlyRocksStore.open(new ShutdownMarker(directory, MANIFEST_FILES));
  }

  private static Fault damagedManifest(Path directory) {
    return StoreError.STORE_CORRUPTED.fault(
        "The manifest in " + directory + " is missing or corrupted.");
  }

  /// Loads the native library, which RocksDB first has to extract to the temporary directory.
  @Override
  public void check() {
    try {
      RocksDB.loadLibrary();
    } catch (RuntimeException | UnsatisfiedLinkError e) {
      String configured = System.getenv(LIBRARY_DIRECTORY_VARIABLE);
      throw StoreError.NATIVE_LIBRARY_UNAVAILABLE.fault(
          e,
          "Cannot extract the RocksDB native library to %s and load it: %s."
              + " The environment variable %s selects another directory.",
          Strings.isNullOrEmpty(configured) ? System.getProperty("java.io.tmpdir") : configured,
          Throwables.getRootCause(e),
          LIBRARY_DIRECTORY_VARIABLE);
    }
  }

  private static RocksDB openDatabase(RocksOptions options, Path directory) throws IOException {
    if (Manifest.isDamaged(directory)) {
      throw diagnose(damagedManifest(directory), directory);
    }
    try {
      return RocksDB.open(options.database, directory.toString());
    } catch (RocksDBException e) {
      throw diagnose(RocksFaults.fault("open " + directory, e), directory);
    }
  }

  /// A newer file format looks like corruption. Returns `STORE_UNSUPPORTED` if that may be the
  /// cause of a failure to open, and otherwise the failure itself.
  private static Fault diagnose(Fault failure, Path directory) throws IOException {
    if (failure.sentinel() == StoreError.STORE_CORRUPTED && wasWrittenByAnotherVersion(directory)) {
      return new Fault(
          StoreError.STORE_UNSUPPORTED,
          directory + " was written by a different version of RocksDB.",
          failure);
    }
    return failure;
  }

  /// Each successful open records RocksDB's version in a new OPTIONS file. Returns false if the
  /// latest file names no version, because it is then damaged too.
  private static boolean wasWrittenByAnotherVersion(Path directory) throws IOException {
    try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory, "OPTIONS-*")) {
      SortedSet<Path> files = Sets.newTreeSet(stream);
      if (files.isEmpty()) {
        return false;
      }
      Matcher version =
          RECORDED_VERSION.matcher(Files.readString(files.getLast(), StandardCharsets.ISO_8859_1));
      return version.find() && !version.group(1).equals(RocksDB.rocksdbVersion().toString());
    }
  }
}
