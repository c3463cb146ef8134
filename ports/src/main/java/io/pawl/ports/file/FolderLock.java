// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.file;

import com.google.common.collect.Sets;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An exclusive lock on a directory, held until it is closed or the process exits.
 *
 * <p>A file lock only excludes other processes, and POSIX releases it as soon as the process closes
 * any descriptor for the file. This class therefore also tracks the directories that this process
 * has locked, and rejects a second attempt before opening the file.
 */
public final class FolderLock implements AutoCloseable {
  private static final Set<Path> HELD_HERE = Sets.newConcurrentHashSet();

  private final Path home;
  private final FileChannel channel;

  private FolderLock(Path home, FileChannel channel) {
    this.home = home;
    this.channel = channel;
  }

  /**
   * Locks a directory by locking the named file in it, which is created if necessary.
   *
   * @throws Fault {@code STORE_LOCKED} if the directory is already locked
   */
  public static FolderLock acquire(Path home, String fileName) throws IOException {
    Path real = home.toRealPath();
    if (!HELD_HERE.add(real)) {
      throw locked(real, "this process");
    }
    try {
      return new FolderLock(real, lockedChannel(real, fileName));
    } catch (IOException | RuntimeException | Error e) {
      HELD_HERE.remove(real);
      throw e;
    }
  }

  private static FileChannel lockedChannel(Path home, String fileName) throws IOException {
    FileChannel channel =
        FileChannel.open(
            home.resolve(fileName), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      @Nullable FileLock lock = Uninterrupted.<@Nullable FileLock>run(channel::tryLock);
      if (lock == null) {
        throw locked(home, "another process");
      }
      return channel;
    } catch (OverlappingFileLockException e) {
      ResourceStack.closeAfter(e, channel);
      throw locked(home, "another part of this process");
    } catch (IOException | RuntimeException | Error e) {
      ResourceStack.closeAfter(e, channel);
      throw e;
    }
  }

  private static Fault locked(Path home, String holder) {
    return new Fault(Sentinel.STORE_LOCKED, "%s is locked by %s.".formatted(home, holder));
  }

  /** Releases the lock. */
  @Override
  public void close() throws IOException {
    try {
      channel.close();
    } finally {
      HELD_HERE.remove(home);
    }
  }
}
