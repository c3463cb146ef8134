// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.support.SectorReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Keeps each generation of a store in a numbered directory. Replacing one small file switches
/// between them, so no engine has to be closed or moved for that.
///
/// ```
/// current     the number of the current generation, in decimal
/// NUMBER/     the engine's files
/// ```
public final class DiskLocation implements StoreLocation {
  private static final String CURRENT_FILE = "current";
  private static final Pattern NUMBER = Pattern.compile("[1-9]\\d{0,17}");

  /// More than the longest number, so that a file with anything after its number is corrupt.
  private static final int MAX_READ_BYTES = 64;

  /// Stands for the current generation while there is none.
  private static final long NONE = 0;

  private final Engine engine;
  private final Supplier<Path> directory;

  /// The number in the file `current`, or empty until that has been read. It is not read again
  /// while the store is open, so that [#deleteOthers] spares the open generation even if the file
  /// is lost.
  private volatile OptionalLong cachedNumber = OptionalLong.empty();

  /// @param directory is asked before each use of the files, so that it can throw once another
  ///   directory has taken its place
  public DiskLocation(Engine engine, Supplier<Path> directory) {
    this.engine = engine;
    this.directory = directory;
  }

  @Override
  public Optional<WriterRegistryStore> openCurrent() {
    cachedNumber = OptionalLong.empty();
    Optional<Path> files = currentDirectory();
    if (files.isEmpty()) {
      requireNoGeneration();
    }
    return files.map(engine::open);
  }

  /// A generation without the file `current` may be unfinished, but it may also have the only copy
  /// of some rows. Reporting it as corrupt is safe in both cases, because a repair deletes it only
  /// once it has checked that the snapshot and the log can rebuild the store.
  private void requireNoGeneration() {
    Path root = directory.get();
    try {
      if (!generationsIn(root).isEmpty()) {
        throw StoreError.STORE_CORRUPTED.fault(
            "%s was lost, or the store's creation was interrupted.", root.resolve(CURRENT_FILE));
      }
    } catch (IOException e) {
      throw StoreError.STORE_UNAVAILABLE.fault(e, "Cannot read %s: %s.", root, e);
    }
  }

  private static List<Path> generationsIn(Path root) throws IOException {
    return MoreFiles.listFiles(root).stream()
        .filter(path -> NUMBER.matcher(String.valueOf(path.getFileName())).matches())
        .toList();
  }

  /// Returns the directory of the current generation, if there is one.
  public Optional<Path> currentDirectory() {
    long number = currentNumber();
    if (number == NONE) {
      return Optional.empty();
    }
    Path files = directoryOf(number);
    if (Files.notExists(files)) {
      throw StoreError.STORE_CORRUPTED.fault("%s is missing.", files);
    }
    return Optional.of(files);
  }

  private long currentNumber() {
    if (cachedNumber.isEmpty()) {
      cachedNumber = OptionalLong.of(readCurrent());
    }
    return cachedNumber.getAsLong();
  }

  private long readCurrent() {
    Path file = directory.get().resolve(CURRENT_FILE);
    // SectorReader returns filler for a bad sector, which therefore counts as corruption.
    try (InputStream in = SectorReader.open(file)) {
      String number = new String(in.readNBytes(MAX_READ_BYTES), US_ASCII);
      if (!NUMBER.matcher(number).matches()) {
        throw StoreError.STORE_CORRUPTED.fault("%s is corrupt.", file);
      }
      return Long.parseLong(number);
    } catch (NoSuchFileException _) {
      return NONE;
    } catch (IOException e) {
      throw StoreError.STORE_UNAVAILABLE.fault(e, "Cannot read %s: %s.", file, e);
    }
  }

  private Path directoryOf(long generation) {
    return directory.get().resolve(Long.toString(generation));
  }

  @Override
  public WriterRegistryStore createNext() {
    Path next = directoryOf(currentNumber() + 1);
    changeFiles(_ -> DurableFile.createDirectories(next));
    return engine.open(next);
  }

  @Override
  public void switchToNext() {
    long next = currentNumber() + 1;
    changeFiles(
        root -> DurableFile.replace(root.resolve(CURRENT_FILE), Bytes.utf8(Long.toString(next))));
    cachedNumber = OptionalLong.of(next);
  }

  @Override
  public void deleteOthers() {
    Path current = directoryOf(currentNumber());
    changeFiles(root -> {
      // The process that switched may have died before the switch was durable.
      DurableFile.sync(root);
      for (Path path : generationsIn(root)) {
        if (!path.equals(current)) {
          MoreFiles.deleteRecursively(path, RecursiveDeleteOption.ALLOW_INSECURE);
          DurableFile.sync(root);
        }
      }
    });
  }

  @Override
  public void deleteAll() {
    changeFiles(root -> Files.deleteIfExists(root.resolve(CURRENT_FILE)));
    cachedNumber = OptionalLong.of(NONE);
    deleteOthers();
  }

  private void changeFiles(FileChange change) {
    Path root = directory.get();
    try {
      change.applyTo(root);
    } catch (IOException e) {
      throw StoreError.STORE_UNAVAILABLE.fault(e, "Cannot change the files in %s: %s.", root, e);
    }
  }

  private interface FileChange {
    void applyTo(Path root) throws IOException;
  }
}
