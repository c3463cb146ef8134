// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import io.pawl.adapters.ratis.sealed.LogVisitor;
import io.pawl.adapters.ratis.sealed.StoredLog;
import io.pawl.domain.LogPosition;
import io.pawl.domain.Proposal;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.Applier;
import io.pawl.ports.file.DurableFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member's Raft log and snapshots, as found on disk before Ratis starts. They must be checked up
 * front, because Ratis hangs silently on entries that are in neither the log nor a snapshot.
 *
 * @param folder the directory that contains the log and the snapshots
 * @param first the index of the first log entry, or {@link #NONE} if the log is empty
 * @param snapshot the last index that the latest snapshot covers, or {@link #NONE} if there is no
 *     snapshot
 */
record LogStart(Path folder, long first, long snapshot) {
  private static final long NONE = -1;
  private static final Logger LOG = LoggerFactory.getLogger(LogStart.class);

  /**
   * Determines the indexes from the file names, without modifying anything.
   *
   * @throws Fault {@code LOG_FAILED} if the directory cannot be read
   */
  static LogStart of(Path logs, ClusterId cluster) {
    Path folder = RatisSettings.groupFolder(logs, cluster);
    try {
      return new LogStart(
          folder,
          new StoredLog(folder).firstIndex().orElse(NONE),
          new SnapshotFolder(folder)
              .newest()
              .map(newest -> SnapshotFolder.positionOf(newest).getIndex())
              .orElse(NONE));
    } catch (IOException e) {
      throw new Fault(Sentinel.LOG_FAILED, "Cannot read %s.".formatted(folder), e);
    }
  }

  /**
   * Returns whether the store can be rebuilt from the latest snapshot and the log. This includes a
   * member that was killed before its first entry, and so has neither.
   *
   * @throws Fault {@code LOG_FAILED} if the snapshot cannot be read
   */
  boolean isWhole() {
    try {
      return first <= snapshot + 1
          && Files.exists(folder.resolve(StoredLog.SEGMENTS))
          && new SnapshotFolder(folder).isNewestSound();
    } catch (IOException e) {
      throw new Fault(Sentinel.LOG_FAILED, "Cannot read %s.".formatted(folder), e);
    }
  }

  boolean isLogEmpty() {
    return first == NONE;
  }

  /**
   * Returns whether the latest Raft configuration has a single member. Ratis does not write the
   * configuration file until the first entry.
   */
  boolean isOnlyMember() {
    Path members = folder.resolve(StoredLog.SEGMENTS).resolve("raft-meta.conf");
    try (InputStream in = Files.newInputStream(members)) {
      return LogEntryProto.parseFrom(in).getConfigurationEntry().getPeersCount() == 1;
    } catch (NoSuchFileException e) {
      return true;
    } catch (IOException e) {
      throw new Fault(Sentinel.LOG_FAILED, "Cannot read %s.".formatted(members), e);
    }
  }

  /**
   * Applies every entry that the store is missing, committed or not. A write that was never
   * acknowledged may therefore take effect late.
   */
  void applyRest(Applier applier) {
    try {
      if (snapshot > applier.applied().index()) {
        applier.readSnapshot(new SnapshotFolder(folder).newest().orElseThrow());
      }
      if (first > applier.applied().index() + 1) {
        throw new Fault(Sentinel.STATE_MISMATCH, describe(applier.applied().index()));
      }
      new StoredLog(folder)
          .read(
              new LogVisitor() {
                @Override
                public void plain(long index, Bytes data) {
                  var unused =
                      applier.apply(
                          new LogPosition(applier.applied().term(), index),
                          Proposal.decode(data).orElseThrow());
                }

                @Override
                public void sealed(long index, DekId key, Bytes envelope) {
                  throw new Fault(
                      Sentinel.LOG_DAMAGED, "Entry %s is unexpectedly encrypted.".formatted(index));
                }

                @Override
                public void damaged(long offset, String reason) {
                  throw new Fault(Sentinel.LOG_DAMAGED, "%s: %s".formatted(folder, reason));
                }
              });
    } catch (IOException e) {
      throw new Fault(Sentinel.LOG_FAILED, "Cannot read %s.".formatted(folder), e);
    }
  }

  /**
   * Checks that the log, the snapshots and the store fit together, and repairs what a crash may
   * have left behind, so that Ratis can start.
   *
   * @param isFounder whether this member bootstraps the cluster, in which case a store restored
   *     from a backup may exist without a log
   * @throws Fault {@code STATE_MISMATCH} if entries are missing from the log, the snapshots and the
   *     store alike, {@code LOG_DAMAGED} if the log is corrupted at or before the last applied
   *     entry, or {@code LOG_FAILED} if a file cannot be read or written
   */
  void prepare(LogStateMachine machine, Applier applier, boolean isFounder) {
    long applied = applier.applied().index();
    boolean isLost = first == NONE && snapshot == NONE && applied > 0 && !isFounder;
    if (isLost || first > Math.max(snapshot, applied) + 1) {
      // Never start a new log here: having lost its vote, the member could vote twice in a term.
      throw new Fault(Sentinel.STATE_MISMATCH, describe(applied));
    }
    if (first == NONE) {
      return;
    }
    try {
      makeDurable(folder.resolve(StoredLog.SEGMENTS));
      makeDurable(new SnapshotFolder(folder).path());
      new StoredLog(folder).removeTornEnd(snapshot, Math.max(snapshot, applied));
      if (first > snapshot + 1) {
        LOG.warn("Writing a snapshot to cover the purged part of the log. {}", describe(applied));
        machine.writeSnapshot();
      }
    } catch (IOException | UncheckedIOException e) {
      throw new Fault(Sentinel.LOG_FAILED, "Cannot recover the log in %s.".formatted(folder), e);
    }
  }

  /**
   * Syncs a directory and the files in it. Ratis assumes that whatever it reads at startup is
   * durable, but after the process was killed, some of it may only be in the page cache.
   */
  static void makeDurable(Path folder) throws IOException {
    if (Files.isDirectory(folder)) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
        for (Path file : files) {
          DurableFile.sync(file);
        }
      }
      DurableFile.sync(folder);
    }
  }

  private String describe(long applied) {
    return "In %s, %s and %s; %s."
        .formatted(
            folder,
            first == NONE ? "there is no log" : "the log starts at index " + first,
            snapshot == NONE
                ? "there is no snapshot"
                : "the latest snapshot is at index " + snapshot,
            applied == 0 ? "the store is empty" : "the store is at index " + applied);
  }
}
