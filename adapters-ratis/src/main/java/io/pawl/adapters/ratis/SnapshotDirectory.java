// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import io.pawl.domain.LogPosition;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.ports.Applier;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

/**
 * This member's snapshots, stored where Ratis expects them. Each is a single engine-independent
 * file named after its log position, and is renamed into place only once it is complete and
 * durable.
 */
final class SnapshotDirectory implements StateMachineStorage {
  private final Path directory;
  private volatile @Nullable SingleFileSnapshotInfo latest;

  /**
   * @param groupDirectory the Raft group's storage directory
   */
  SnapshotDirectory(Path groupDirectory) {
    this.directory = groupDirectory.resolve("sm");
  }

  Path path() {
    return directory;
  }

  @Override
  public void init(RaftStorage storage) throws IOException {
    open();
  }

  /**
   * Locates the latest snapshot. Call this again after Ratis installs a snapshot, because it
   * replaces the entire directory. A crash during that replacement can leave the directory missing.
   */
  synchronized void open() throws IOException {
    Files.createDirectories(directory);
    Optional<Path> newest = newest();
    latest = newest.isPresent() ? describe(newest.get()) : null;
  }

  /**
   * Includes the MD5 digest, against which the file is checked before and after it is sent. The
   * digest lives in memory only, where damage to the disk cannot change it along with the file.
   */
  private static SingleFileSnapshotInfo describe(Path file) throws IOException {
    MD5Hash digest = MD5FileUtil.computeMd5ForFile(file.toFile());
    return new SingleFileSnapshotInfo(new FileInfo(file, digest), positionOf(file));
  }

  /** Returns the latest snapshot, or null if there is none. */
  @Override
  public @Nullable SingleFileSnapshotInfo getLatestSnapshot() {
    return latest;
  }

  /**
   * Deletes all but the latest snapshot, to make room for the next. Older ones are kept until now
   * because a follower may still have been receiving them.
   */
  synchronized void deleteOldSnapshots() throws IOException {
    // The directory is missing if Ratis failed to replace it.
    Files.createDirectories(directory);
    for (Path old : newestFirst().stream().skip(1).toList()) {
      Files.delete(old);
      Files.deleteIfExists(MD5FileUtil.getDigestFileForFile(old.toFile()).toPath());
    }
  }

  /**
   * Durably moves a finished snapshot into this directory. Does nothing if a snapshot at least as
   * recent has been installed in the meantime.
   */
  void publish(Path file, LogPosition position) throws IOException {
    MD5Hash digest = MD5FileUtil.computeMd5ForFile(file.toFile());
    TermIndex termIndex = TermIndex.valueOf(position.term(), position.index());
    synchronized (this) {
      SingleFileSnapshotInfo newest = latest;
      if (newest != null && newest.getIndex() >= termIndex.getIndex()) {
        return;
      }
      Path target =
          directory.resolve(
              SimpleStateMachineStorage.getSnapshotFileName(
                  termIndex.getTerm(), termIndex.getIndex()));
      Files.move(file, target, StandardCopyOption.ATOMIC_MOVE);
      DurableFile.sync(directory);
      latest = new SingleFileSnapshotInfo(new FileInfo(target, digest), termIndex);
    }
  }

  @Override
  public void format() {
    // An empty directory needs no formatting.
  }

  @Override
  public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) {
    // Ratis calls this after nearly every entry. Cleaning up once per snapshot is enough.
  }

  /** Returns the latest snapshot file, or empty if there is none or the directory is missing. */
  Optional<Path> newest() throws IOException {
    return newestFirst().stream().findFirst();
  }

  private List<Path> newestFirst() throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(
              file ->
                  SimpleStateMachineStorage.SNAPSHOT_REGEX
                      .matcher(String.valueOf(file.getFileName()))
                      .matches())
          .sorted(Comparator.comparing(SnapshotDirectory::positionOf).reversed())
          .toList();
    }
  }

  /**
   * Installs a snapshot, and checks it against its file name, which is not authenticated. Ratis
   * trusts the name, and would skip the entries between the two positions.
   */
  static void install(Path file, Applier applier) {
    applier.readSnapshot(file);
    long index = applier.applied().index();
    if (index != positionOf(file).getIndex()) {
      throw new Fault(
          Sentinel.SNAPSHOT_MALFORMED,
          "%s has been renamed: it ends at entry %s.".formatted(file, index));
    }
  }

  static TermIndex positionOf(Path file) {
    return SimpleStateMachineStorage.getTermIndexFromSnapshotFile(file.toFile());
  }
}
