// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.core.internal.node.directory.DiskFaults;
import io.pawl.core.internal.protocol.OperatorApi.Backup;
import io.pawl.core.internal.replica.StoreApplier;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.peers.DiskSpace;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/// Keeps a member's latest backup in a file until an operator has downloaded it, part by part. The
/// file is in the data directory, and an erasure of old keys may delete it at any time. Methods
/// block.
public final class BackupSpool {
  /// How often to call [#discardIfAbandoned].
  public static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);

  static final int MAX_PART_BYTES = 1 << 20;
  private static final long MAX_IDLE_NANOS = TimeUnit.MINUTES.toNanos(5);

  private final Supplier<Path> path;
  private final StoreApplier applier;
  private final Supplier<DiskSpace> disk;

  /// Guards the file and [#lastUsedNanos].
  private final Lock lock = new ReentrantLock();

  /// The id of the backup in the file, if it has a complete one.
  private volatile Optional<String> currentId = Optional.empty();

  private long lastUsedNanos;

  /// @param path returns the file, or throws if its directory no longer belongs to this node
  public BackupSpool(Supplier<Path> path, StoreApplier applier, Supplier<DiskSpace> disk) {
    this.path = path;
    this.applier = applier;
    this.disk = disk;
  }

  /// Writes a backup, which replaces the previous one. It may use the disk reserve, down to its
  /// [floor][DiskSpace#floor].
  Backup write() {
    lock.lock();
    try {
      return replace();
    } finally {
      lock.unlock();
    }
  }

  private Backup replace() {
    currentId = Optional.empty();
    Path file = path.get();
    try {
      Files.deleteIfExists(file);
      applier.writeBackup(file, disk.get().floor());
      Backup backup = new Backup(UUID.randomUUID().toString(), Files.size(file));
      currentId = Optional.of(backup.id());
      lastUsedNanos = System.nanoTime();
      return backup;
    } catch (NoSuchFileException e) {
      throw erasedFault(e);
    } catch (IOException e) {
      throw DiskFaults.unavailable(file, e);
    } finally {
      if (currentId.isEmpty()) {
        path.get().toFile().delete();
      }
    }
  }

  /// Reads the part that starts at the offset. The backup is discarded after its last part.
  Bytes read(String id, long offset) {
    requireCurrent(id); // Fails fast during a write, instead of waiting for the lock.
    lock.lock();
    try {
      requireCurrent(id);
      return readPart(offset);
    } finally {
      lock.unlock();
    }
  }

  private void requireCurrent(String id) {
    if (!currentId.equals(Optional.of(id))) {
      throw ClusterError.BACKUP_UNKNOWN.fault(
          "This backup has been downloaded, has expired, or was replaced by a newer one.");
    }
  }

  private Bytes readPart(long offset) {
    lastUsedNanos = System.nanoTime();
    Path file = path.get();
    try (SeekableByteChannel backup = Files.newByteChannel(file, LinkOption.NOFOLLOW_LINKS)) {
      checkArgument(
          offset >= 0 && offset <= backup.size(), "The offset must be within the backup.");
      byte[] part = Channels.newInputStream(backup.position(offset)).readNBytes(MAX_PART_BYTES);
      if (offset + part.length == backup.size()) {
        Files.delete(file);
        currentId = Optional.empty();
      }
      return Bytes.wrap(part);
    } catch (NoSuchFileException e) {
      currentId = Optional.empty();
      throw erasedFault(e);
    } catch (IOException e) {
      throw DiskFaults.unavailable(file, e);
    }
  }

  private static Fault erasedFault(NoSuchFileException cause) {
    return ClusterError.BACKUP_UNKNOWN.fault(
        cause, "An erasure has discarded this backup, because it may hold old keys.");
  }

  /// Frees the space of a backup that its operator has abandoned.
  ///
  /// @param nowNanos the time on the [System#nanoTime] clock
  public void discardIfAbandoned(long nowNanos) {
    if (!lock.tryLock()) {
      return;
    }
    try {
      if (currentId.isPresent() && nowNanos - lastUsedNanos >= MAX_IDLE_NANOS) {
        currentId = Optional.empty();
        path.get().toFile().delete();
      }
    } finally {
      lock.unlock();
    }
  }
}
