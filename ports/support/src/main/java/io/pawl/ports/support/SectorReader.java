// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import com.google.common.io.MoreFiles;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.lang.System.Logger.Level;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/// Reads a file, and returns filler in place of each bad sector. The caller **must verify what it
/// reads**, and so treats a bad sector like any other corruption.
///
/// A sector is *bad* if it keeps failing while the rest of the disk [works][DiskProbe]. A read that
/// succeeds on a retry returns its data. Any other failure is thrown, and says nothing about the
/// file's content. Not thread-safe.
public final class SectorReader extends InputStream {
  static final int SECTOR_BYTES = 4096;
  static final int RETRIES = 4;

  /// Not zero, which would look like padding or a torn write.
  static final byte FILLER = (byte) 0xff;

  private static final Duration RETRY_DELAY = Duration.ofMillis(250);
  private static final System.Logger LOG = System.getLogger(SectorReader.class.getName());

  /// Bound within [#withoutWriting].
  private static final ScopedValue<Boolean> READ_ONLY = ScopedValue.newInstance();

  private final Path path;
  private final RandomAccessFile file; // Unlike a channel, this is not closed by an interrupt.
  private final Duration retryDelay;

  /// The offsets of the bad sectors that have been found.
  private final NavigableSet<Long> badSectors = new TreeSet<>();

  private long position;

  SectorReader(Path path, RandomAccessFile file, Duration retryDelay) {
    this.path = path;
    this.file = file;
    this.retryDelay = retryDelay;
  }

  /// Opens a file.
  ///
  /// @throws NoSuchFileException if it does not exist
  public static SectorReader open(Path path) throws IOException {
    try {
      return new SectorReader(path, new RandomAccessFile(path.toFile(), "r"), RETRY_DELAY);
    } catch (FileNotFoundException unspecific) {
      requireAccess(path); // Throws a more specific exception, if one applies.
      throw unspecific;
    }
  }

  /// Runs a task that must not change the directories that it reads. Its readers skip the
  /// [DiskProbe], which writes a file, so every sector that keeps failing counts as bad.
  public static <T, X extends Throwable> T withoutWriting(ScopedValue.CallableOp<T, X> task)
      throws X {
    return ScopedValue.where(READ_ONLY, true).call(task);
  }

  public static byte[] readAll(Path path) throws IOException {
    try (SectorReader in = open(path)) {
      return in.readAllBytes();
    }
  }

  /// Rereads a file or a directory tree, to explain the failure of another reader. Returns a file
  /// that has a bad sector, or empty if none can be shown to have one.
  public static Optional<Path> findBadSector(Path tree) {
    try {
      if (Files.isDirectory(tree, LinkOption.NOFOLLOW_LINKS)) {
        return MoreFiles.listFiles(tree).stream()
            .flatMap(child -> findBadSector(child).stream())
            .findFirst();
      }
      // Skip empty files, which may be lock files. Opening and closing a lock file would release
      // this process's lock on it.
      return Files.size(tree) > 0 && hasBadSector(tree) ? Optional.of(tree) : Optional.empty();
    } catch (IOException inconclusive) {
      return Optional.empty();
    }
  }

  private static boolean hasBadSector(Path path) throws IOException {
    byte[] buffer = new byte[16 * SECTOR_BYTES];
    try (SectorReader in = open(path)) {
      while (in.read(buffer) >= 0) {
        if (in.hasBadSectorSince(0)) {
          return true;
        }
      }
      return false;
    }
  }

  /// Returns whether any byte that was read from an offset up to the current position is filler.
  public boolean hasBadSectorSince(long offset) {
    return offset < position && !badSectors.subSet(sectorAt(offset), position).isEmpty();
  }

  public void seek(long offset) {
    position = offset;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] target, int from, int length) throws IOException {
    int count;
    try {
      count = readOnce(target, from, length);
    } catch (IOException somewhereInRange) {
      count = readWithinSector(target, from, length);
    }
    position += Math.max(count, 0);
    return count;
  }

  private int readOnce(byte[] target, int from, int length) throws IOException {
    file.seek(position);
    return file.read(target, from, length);
  }

  /// Reads no further than the end of the current sector, and retries until that succeeds or the
  /// sector counts as bad.
  private int readWithinSector(byte[] target, int from, int length) throws IOException {
    long sector = sectorAt(position);
    long end = Math.min(sector + SECTOR_BYTES, file.length());
    if (position >= end) {
      return -1;
    }
    int count = (int) Math.min(length, end - position);
    for (int retries = 0; !badSectors.contains(sector); retries++) {
      try {
        return readOnce(target, from, count);
      } catch (IOException failure) {
        pauseOrMarkBad(sector, retries, failure);
      }
    }
    Arrays.fill(target, from, from + count, FILLER);
    return count;
  }

  /// Waits for the next retry, or records the sector as bad. A sector that directly follows a bad
  /// one is not retried, so that a long run of them is read quickly.
  private void pauseOrMarkBad(long sector, int retries, IOException failure) throws IOException {
    requireAccess(path);
    if (!READ_ONLY.isBound()) {
      requireWorkingDisk(failure);
    }
    if (badSectors.contains(sector - SECTOR_BYTES)) {
      badSectors.add(sector);
    } else if (retries < RETRIES) {
      Uninterruptibles.sleepUninterruptibly(retryDelay);
    } else {
      badSectors.add(sector);
      LOG.log(
          Level.WARNING,
          "The sector at offset %s of %s is unreadable: %s. Check the disk."
              .formatted(sector, path, failure.getMessage()));
    }
  }

  private static void requireAccess(Path path) throws IOException {
    path.getFileSystem().provider().checkAccess(path, AccessMode.READ);
  }

  /// Throws the failure of a read if the whole disk has failed, and not just one sector.
  private void requireWorkingDisk(IOException failure) throws IOException {
    try {
      DiskProbe.requireWorking(path);
    } catch (IOException probeFailure) {
      failure.addSuppressed(probeFailure);
      throw failure;
    }
  }

  /// The offset of the sector that contains an offset.
  private static long sectorAt(long offset) {
    return offset - offset % SECTOR_BYTES;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
