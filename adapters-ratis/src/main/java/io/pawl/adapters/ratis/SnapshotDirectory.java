// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import io.pawl.adapters.ratis.patched.SnapshotInbox;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.log.LogPosition;
import io.pawl.ports.Applier;
import io.pawl.ports.support.DurableFile;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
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
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This member's snapshots, stored where Ratis expects them. Each is a single engine-independent
 * file named after its log position, and is renamed into place only once it is complete and
 * durable, whether this member wrote it or received it.
 */
final class SnapshotDirectory implements StateMachineStorage {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotDirectory.class);

  private final Path directory;
  private final SnapshotInbox inbox;
  private volatile @Nullable SingleFileSnapshotInfo latest;

  /**
   * @param groupDirectory the Raft group's storage directory
   */
  SnapshotDirectory(Path groupDirectory) {
    this.directory = groupDirectory.resolve("sm");
    this.inbox = new SnapshotInbox(groupDirectory);
  }

  Path path() {
    return directory;
  }

  @Override
  public void init(RaftStorage storage) throws IOException {
    open();
  }

  /** Returns a decoy, because Ratis replaces this directory when it installs a snapshot. */
  @Override
  public File getSnapshotDir() {
    return inbox.scratchDirectory().toFile();
  }

  /** Locates the latest snapshot. */
  synchronized void open() throws IOException {
    DurableFile.createDirectories(directory);
    Optional<Path> newest = newest();
    latest = newest.isPresent() ? describe(newest.get()) : null;
  }

  /**
   * Includes the MD5 digest, against which the file is checked while it is sent. The digest lives
   * in memory only, where damage to the disk cannot change it along with the file.
   */
  private static SingleFileSnapshotInfo describe(Path file) throws IOException {
    MD5Hash digest = digestOf(file);
    return new SingleFileSnapshotInfo(new FileInfo(file, digest), positionOf(file));
  }

  /** Ratis' own {@link MD5FileUtil#computeMd5ForFile} fails on a file of more than 2 GiB. */
  private static MD5Hash digestOf(Path file) throws IOException {
    MessageDigest digest = MD5FileUtil.newMD5();
    try (OutputStream out = new DigestOutputStream(OutputStream.nullOutputStream(), digest)) {
      Files.copy(file, out);
    }
    return MD5Hash.newInstance(digest.digest());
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
  void deleteOldSnapshots() throws IOException {
    for (Path old : newestFirst().stream().skip(1).toList()) {
      Files.deleteIfExists(old);
      Files.deleteIfExists(MD5FileUtil.getDigestFileForFile(old.toFile()).toPath());
    }
  }

  /**
   * Durably moves a finished snapshot into this directory. Does nothing if a snapshot at least as
   * recent has been installed in the meantime.
   */
  void publish(Path file, LogPosition position) throws IOException {
    MD5Hash digest = digestOf(file);
    moveIn(new FileInfo(file, digest), TermIndex.valueOf(position.term(), position.index()));
  }

  /** Durably moves the snapshot that Ratis has just received and verified into this directory. */
  void publishReceived() throws IOException {
    FileInfo received = inbox.received();
    DurableFile.sync(received.getPath());
    moveIn(received, positionOf(received.getPath()));
  }

  private synchronized void moveIn(FileInfo file, TermIndex position) throws IOException {
    SingleFileSnapshotInfo newest = latest;
    if (newest != null && newest.getIndex() >= position.getIndex()) {
      return;
    }
    Path target =
        directory.resolve(
            SimpleStateMachineStorage.getSnapshotFileName(position.getTerm(), position.getIndex()));
    DurableFile.createDirectories(directory);
    Files.move(file.getPath(), target, StandardCopyOption.ATOMIC_MOVE);
    DurableFile.sync(directory);
    latest = new SingleFileSnapshotInfo(new FileInfo(target, file.getFileDigest()), position);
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
    long index = positionOf(file).getIndex();
    long size = file.toFile().length();
    Timestamp start = Timestamp.currentTime();
    LOG.info("Loading the snapshot at index {} ({} bytes).", index, size);
    try {
      read(file, applier);
    } catch (RuntimeException e) {
      LOG.info(
          "Loading the snapshot at index {} ({} bytes) failed after {} ms. {}",
          index,
          size,
          start.elapsedTimeMs(),
          e instanceof Fault fault ? fault.sentinel() : e.getClass().getName());
      throw e;
    }
    LOG.info(
        "Loaded the snapshot at index {} ({} bytes) in {} ms.", index, size, start.elapsedTimeMs());
  }

  private static void read(Path file, Applier applier) {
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
