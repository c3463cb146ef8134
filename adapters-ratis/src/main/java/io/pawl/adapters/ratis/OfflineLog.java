// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import com.google.common.io.MoreFiles;
import io.pawl.adapters.ratis.stored.LogInspection;
import io.pawl.adapters.ratis.stored.LogSummarizer;
import io.pawl.adapters.ratis.stored.StoredLog;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.ports.Applier;
import io.pawl.ports.LogCipher;
import io.pawl.ports.LogSummary;
import io.pawl.ports.error.LogError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * The log and the snapshots of a member that is not running. Its methods throw {@code LOG_FAILED}
 * if a file cannot be read or written.
 *
 * @param directory the directory given in the member's {@link RatisSettings}
 */
public record OfflineLog(Path directory, ClusterId cluster) {
  private static final String GROUP_NAME = "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}";

  /** Finds the log in a directory, of whichever cluster. */
  public static Optional<OfflineLog> findIn(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return Optional.empty();
    }
    return MoreFiles.listFiles(directory).stream()
        .map(group -> String.valueOf(group.getFileName()))
        .filter(name -> name.matches(GROUP_NAME))
        .map(UUID::fromString)
        .map(id -> new ClusterId(id.getMostSignificantBits(), id.getLeastSignificantBits()))
        .map(cluster -> new OfflineLog(directory, cluster))
        .findFirst();
  }

  /** Returns the latest snapshot in the directory of a {@code StoredLog}. */
  public static Optional<Path> latestSnapshot(Path groupDirectory) throws IOException {
    return new SnapshotDirectory(groupDirectory).newest();
  }

  /** Durably creates the empty log of a new member, which does not count as {@link #isErased}. */
  public void create() {
    try {
      files().prepareVote();
    } catch (IOException e) {
      throw failure("create a log", e);
    }
  }

  /**
   * Creates the log of a restored cluster's first member, which starts after a snapshot of its
   * store. That snapshot is the only source from which the store could be rebuilt.
   */
  public void createAfter(Applier restored) {
    create();
    Path file = directory.resolve("first-snapshot");
    try {
      new SnapshotDirectory(group()).publish(file, restored.writeSnapshot(file));
    } catch (IOException e) {
      throw failure("write a snapshot", e);
    }
  }

  /**
   * Returns whether the member has neither entries nor a vote. A member of a cluster must not start
   * like that, because it would vote as if it had never acknowledged anything.
   */
  public boolean isErased() {
    return files().isLogEmpty() && !Files.exists(new StoredLog(group()).voteFile().file());
  }

  /** Reads the whole log, without any key. */
  public LogSummary summarize() {
    try {
      return LogSummarizer.read(
          new StoredLog(group()), latestSnapshot(group()).map(SnapshotDirectory::positionOf));
    } catch (IOException e) {
      throw failure("read the log", e);
    }
  }

  /** Returns whether the snapshot and the log cover every entry, judging by their file names. */
  public boolean canRebuildStore() {
    return files().canRebuildStore();
  }

  /**
   * Decrypts what a rebuild of the store would start from: the latest snapshot, or else the first
   * entry. This shows whether the member has the right KEK, without changing anything.
   *
   * @param verifySnapshot has the contract of {@link Applier#verifySnapshot}
   * @param cipher needs no keys beforehand
   * @return false if there is nothing to decrypt
   * @throws Fault {@code KEK_MISMATCH}, or a fault that names the damage
   */
  public boolean verifyStart(Consumer<Path> verifySnapshot, LogCipher cipher) {
    try {
      Optional<Path> snapshot = latestSnapshot(group());
      if (snapshot.isPresent()) {
        SnapshotDirectory.read(snapshot.get(), verifySnapshot);
        return true;
      }
      StoredLog log = new StoredLog(group());
      AtomicBoolean isVerified = new AtomicBoolean();
      var unused =
          LogInspection.of(
              log,
              /* held= */ -1,
              entry -> {
                if (!isVerified.getAndSet(true)) {
                  var unusedContent = entry.open(log.group(), cipher);
                }
              });
      return isVerified.get();
    } catch (IOException e) {
      throw failure("read the log", e);
    }
  }

  /**
   * Sets the sync mark to the applied index, for a log from Pawl 1.1, which does not maintain the
   * mark.
   */
  public void markSynced(long index) {
    try {
      new StoredLog(group()).syncMark().write(index);
    } catch (IOException e) {
      throw failure("write the sync mark", e);
    }
  }

  /**
   * Authenticates the log, and applies the entries that the store is missing, committed or not.
   *
   * @param cipher takes its keys from the applier's state
   * @throws Fault {@code LOG_DAMAGED} if the log is corrupt, after applying what precedes the
   *     damage
   */
  public void replay(Applier applier, LogCipher cipher) {
    files().replay(applier, cipher);
  }

  private Path group() {
    return RatisSettings.groupDirectory(directory, cluster);
  }

  private RaftDirectory files() {
    return RaftDirectory.of(directory, cluster);
  }

  private Fault failure(String action, IOException cause) {
    return LogError.LOG_FAILED.fault(cause, "Cannot %s in %s.", action, directory);
  }
}
