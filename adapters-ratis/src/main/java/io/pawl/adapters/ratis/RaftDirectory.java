// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import io.pawl.adapters.ratis.patched.SnapshotInbox;
import io.pawl.adapters.ratis.stored.AuthenticatedHistory;
import io.pawl.adapters.ratis.stored.LogAuthenticator;
import io.pawl.adapters.ratis.stored.StoredLog;
import io.pawl.adapters.ratis.stored.VoteFile;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.ports.Applier;
import io.pawl.ports.LogCipher;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member's Raft log and snapshots, as found on disk before Ratis starts. They must be checked up
 * front, because Ratis hangs silently on entries that are in neither the log nor a snapshot.
 *
 * @param directory the directory that contains the log and the snapshots
 * @param firstIndex the index of the first log entry, or {@link #NONE} if the log is empty
 * @param snapshotIndex the last index that the latest snapshot covers, or {@link #NONE} if there is
 *     no snapshot
 */
record RaftDirectory(Path directory, long firstIndex, long snapshotIndex) {
  private static final long NONE = -1;
  private static final Logger LOG = LoggerFactory.getLogger(RaftDirectory.class);

  /**
   * Determines the indexes from the file names, without modifying anything.
   *
   * @throws Fault {@code LOG_FAILED} if the directory cannot be read
   */
  static RaftDirectory of(Path storageDirectory, ClusterId cluster) {
    Path directory = RatisSettings.groupDirectory(storageDirectory, cluster);
    try {
      return new RaftDirectory(
          directory,
          new StoredLog(directory).firstIndex().orElse(NONE),
          new SnapshotDirectory(directory)
              .newest()
              .map(latest -> SnapshotDirectory.positionOf(latest).getIndex())
              .orElse(NONE));
    } catch (IOException e) {
      throw new Fault(Sentinel.LOG_FAILED, "Cannot read %s.".formatted(directory), e);
    }
  }

  /**
   * Returns whether the latest snapshot and the log cover every entry. This includes a member that
   * was killed before its first entry, and so has neither.
   */
  boolean canRebuildStore() {
    return firstIndex <= snapshotIndex + 1
        && Files.exists(directory.resolve(StoredLog.SEGMENT_DIRECTORY));
  }

  boolean isLogEmpty() {
    return firstIndex == NONE;
  }

  /**
   * Applies every entry that the store is missing, committed or not. A write that was never
   * acknowledged may therefore take effect late.
   */
  void replay(Applier applier, LogCipher cipher) {
    try {
      readSnapshotIfAhead(applier);
      if (firstIndex > applier.applied().index() + 1) {
        throw new Fault(Sentinel.LOG_DAMAGED, describe(applier.applied().index()));
      }
      LogAuthenticator.replay(directory, cipher, applier);
    } catch (IOException e) {
      throw new Fault(Sentinel.LOG_FAILED, "Cannot read %s.".formatted(directory), e);
    }
  }

  /** The snapshot may hold the only copy of the keys that the log needs. */
  private void readSnapshotIfAhead(Applier applier) throws IOException {
    if (snapshotIndex > applier.applied().index()) {
      SnapshotDirectory.install(new SnapshotDirectory(directory).newest().orElseThrow(), applier);
    }
  }

  /**
   * Checks that the log, the snapshots and the store fit together, authenticates the log, and only
   * then repairs what a crash may have left behind, so that Ratis can start.
   *
   * @throws Fault {@code LOG_DAMAGED} if entries are missing from the log, the snapshots and the
   *     store alike, or if the log is corrupted at or before the last applied entry, {@code
   *     LOG_ENTRY_ALTERED} if any entry is not authentic, {@code VOTE_LOST} if only the term and
   *     vote are missing, or {@code LOG_FAILED} if a file cannot be read or written
   */
  AuthenticatedHistory prepare(LogStateMachine machine, Applier applier, LogCipher cipher) {
    long applied = applier.applied().index();
    boolean isLogLost = isLogEmpty() && applied > Math.max(snapshotIndex, 0);
    if (isLogLost || firstIndex > Math.max(snapshotIndex, applied) + 1) {
      // Never start a new log here: having lost its vote, the member could vote twice in a term.
      throw new Fault(Sentinel.LOG_DAMAGED, describe(applied));
    }
    try {
      new SnapshotInbox(directory).clear();
      AuthenticatedHistory history = prepareLog(applier, cipher, applied);
      prepareVote();
      if (firstIndex > snapshotIndex + 1) {
        LOG.warn("Writing a snapshot to cover the purged part of the log. {}", describe(applied));
        machine.writeSnapshot();
      } else if (snapshotIndex != NONE && snapshotIndex <= applied) {
        replaceSnapshotIfCorrupt(machine, applier);
      }
      return history;
    } catch (IOException | UncheckedIOException e) {
      throw new Fault(Sentinel.LOG_FAILED, "Cannot recover the log in %s.".formatted(directory), e);
    }
  }

  private AuthenticatedHistory prepareLog(Applier applier, LogCipher cipher, long applied)
      throws IOException {
    syncAll(directory.resolve(StoredLog.SEGMENT_DIRECTORY));
    syncAll(new SnapshotDirectory(directory).path());
    readSnapshotIfAhead(applier);
    AuthenticatedHistory history = LogAuthenticator.check(directory, cipher);
    if (!isLogEmpty()) {
      repairTail(Math.max(firstIndex - 1, history.lastIndex()), applied);
    }
    return history;
  }

  /** Without entries, a member has not been added to a cluster, and so has no vote to forget. */
  void prepareVote() throws IOException {
    VoteFile vote = new StoredLog(directory).voteFile();
    if (vote.isIntact()) {
      return;
    }
    if (!isLogEmpty() || snapshotIndex != NONE) {
      throw new Fault(Sentinel.VOTE_LOST, "%s is missing or incomplete.".formatted(vote.file()));
    }
    DurableFile.createDirectories(directory.resolve(StoredLog.SEGMENT_DIRECTORY));
    vote.write(RaftStorageMetadata.getDefault());
  }

  private void repairTail(long last, long applied) throws IOException {
    // An empty store reports index 0, although it has not applied that entry.
    long lastApplied = applied == 0 ? NONE : applied;
    if (lastApplied > Math.max(last, snapshotIndex)) {
      // The member would reuse those indexes, and its store would ignore the new entries.
      throw new Fault(
          Sentinel.LOG_DAMAGED,
          "The log in %s ends at entry %s, but entry %s was already applied."
              .formatted(directory, last, applied));
    }
    new StoredLog(directory).truncateTornWrite(snapshotIndex, Math.max(snapshotIndex, lastApplied));
  }

  /** Only for a snapshot that the store covers. A later one is verified when it is installed. */
  private void replaceSnapshotIfCorrupt(LogStateMachine machine, Applier applier)
      throws IOException {
    try {
      applier.verifySnapshot(new SnapshotDirectory(directory).newest().orElseThrow());
    } catch (Fault unusable) {
      LOG.warn("Replacing the snapshot with a new one from the store. {}", unusable.detail());
      machine.writeSnapshot();
    }
  }

  /**
   * Syncs a directory and the files in it. Ratis assumes that whatever it reads at startup is
   * durable, but after the process was killed, some of it may only be in the page cache.
   */
  private static void syncAll(Path directory) throws IOException {
    if (Files.isDirectory(directory)) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
        for (Path file : files) {
          DurableFile.sync(file);
        }
      }
      DurableFile.sync(directory);
    }
  }

  private String describe(long applied) {
    return "In %s, %s and %s; %s."
        .formatted(
            directory,
            firstIndex == NONE ? "there is no log" : "the log starts at index " + firstIndex,
            snapshotIndex == NONE
                ? "there is no snapshot"
                : "the latest snapshot is at index " + snapshotIndex,
            applied == 0 ? "the store is empty" : "the store is at index " + applied);
  }
}
