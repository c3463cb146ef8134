// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import com.google.common.collect.Sets;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.visibility.Api;
import io.pawl.domain.visibility.Audience;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// An exclusive lock on a directory, held until it is closed or the process exits.
///
/// A file lock only excludes other processes, and POSIX releases it as soon as the process closes
/// any descriptor for the file. This class therefore also tracks the directories that this process
/// has locked, and rejects a second attempt before opening the file.
@Api(Audience.ADAPTERS)
public final class DirectoryLock implements AutoCloseable {
  private static final Set<Path> LOCKED_BY_THIS_PROCESS = Sets.newConcurrentHashSet();

  private final Path directory;
  private final FileChannel channel;
  private final FileIdentity lockedDirectory;
  private final FileIdentity lockedFile;
  private final AtomicBoolean isClosed = new AtomicBoolean();

  private DirectoryLock(Path directory, String fileName, FileChannel channel) throws IOException {
    this.directory = directory;
    this.channel = channel;
    this.lockedDirectory = new FileIdentity(directory);
    this.lockedFile = new FileIdentity(directory.resolve(fileName));
  }

  /// Locks a directory by locking the named file in it, which is created if necessary.
  ///
  /// @throws Fault `STORE_LOCKED` if the directory is already locked
  public static DirectoryLock acquire(Path directory, String fileName) throws IOException {
    Path realPath = directory.toRealPath();
    if (!LOCKED_BY_THIS_PROCESS.add(realPath)) {
      throw alreadyLocked(realPath, "this process");
    }
    try {
      return lockFile(realPath, fileName);
    } catch (IOException | RuntimeException | Error e) {
      LOCKED_BY_THIS_PROCESS.remove(realPath);
      throw e;
    }
  }

  private static DirectoryLock lockFile(Path directory, String fileName) throws IOException {
    FileChannel channel =
        FileChannel.open(
            directory.resolve(fileName),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE,
            LinkOption.NOFOLLOW_LINKS);
    try {
      if (Uninterrupted.<@Nullable FileLock>call(channel::tryLock) == null) {
        throw alreadyLocked(directory, "another process");
      }
      return new DirectoryLock(directory, fileName, channel);
    } catch (OverlappingFileLockException e) {
      ResourceStack.closeAfter(e, channel);
      throw alreadyLocked(directory, "another part of this process");
    } catch (IOException | RuntimeException | Error e) {
      ResourceStack.closeAfter(e, channel);
      throw e;
    }
  }

  /// Returns whether any process has locked a directory. This creates no file, and needs no
  /// permission to write. It takes the lock itself for a moment, in shared mode, which can make a
  /// concurrent [#acquire] fail.
  public static synchronized boolean isHeld(Path directory, String fileName) throws IOException {
    Path realPath = directory.toRealPath();
    // Reserve the directory, because closing the file below would release a lock that another
    // thread took in the meantime.
    if (!LOCKED_BY_THIS_PROCESS.add(realPath)) {
      return true;
    }
    try (FileChannel channel =
        FileChannel.open(realPath.resolve(fileName), LinkOption.NOFOLLOW_LINKS)) {
      return channel.tryLock(0, Long.MAX_VALUE, /* shared= */ true) == null;
    } catch (NoSuchFileException _) {
      return false;
    } catch (OverlappingFileLockException _) {
      return true;
    } finally {
      LOCKED_BY_THIS_PROCESS.remove(realPath);
    }
  }

  private static Fault alreadyLocked(Path directory, String holder) {
    return StoreError.STORE_LOCKED.fault("%s is locked by %s.", directory, holder);
  }

  /// Returns whether the path still leads to the directory that is locked. It does not once that
  /// directory has been moved, deleted, unmounted or mounted over. The path may then lead to
  /// someone else's files, so nothing may be written or deleted through it.
  public boolean isInPlace() throws IOException {
    return lockedDirectory.isInPlace() && lockedFile.isInPlace();
  }

  /// Releases the lock. A further call does nothing.
  @Override
  public void close() throws IOException {
    if (isClosed.getAndSet(true)) {
      return; // The directory may have been locked again.
    }
    try {
      channel.close();
    } finally {
      LOCKED_BY_THIS_PROCESS.remove(directory);
    }
  }
}
