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
 * What this member has on its disk before Ratis starts. Ratis waits forever, without a message, for
 * entries that are neither in the log nor in a snapshot.
 *
 * @param folder the folder with the log and the snapshots
 * @param first the index of the first entry in the log; {@link #NONE} if the log is empty
 * @param snapshot the index of the last entry in the newest snapshot; {@link #NONE} if there is
 *     none
 */
record LogStart(Path folder, long first, long snapshot) {
  private static final long NONE = -1;
  private static final Logger LOG = LoggerFactory.getLogger(LogStart.class);

  /**
   * Reads the names of the files. Changes nothing.
   *
   * @throws Fault {@code LOG_FAILED}: the folder cannot be read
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
      throw new Fault(Sentinel.LOG_FAILED, "%s cannot be read.".formatted(folder), e);
    }
  }

  /**
   * Whether an empty store can be filled from the newest snapshot and the log. Both are empty if
   * this member was killed before its first entry.
   *
   * @throws Fault {@code LOG_FAILED}: the snapshot cannot be read
   */
  boolean isWhole() {
    try {
      return first <= snapshot + 1
          && Files.exists(folder.resolve(StoredLog.SEGMENTS))
          && new SnapshotFolder(folder).isNewestSound();
    } catch (IOException e) {
      throw new Fault(Sentinel.LOG_FAILED, "%s cannot be read.".formatted(folder), e);
    }
  }

  boolean isLogEmpty() {
    return first == NONE;
  }

  /** Ratis keeps the newest members in this file. It is missing before the first entry. */
  boolean isOnlyMember() {
    Path members = folder.resolve(StoredLog.SEGMENTS).resolve("raft-meta.conf");
    try (InputStream in = Files.newInputStream(members)) {
      return LogEntryProto.parseFrom(in).getConfigurationEntry().getPeersCount() == 1;
    } catch (NoSuchFileException e) {
      return true;
    } catch (IOException e) {
      throw new Fault(Sentinel.LOG_FAILED, "%s cannot be read.".formatted(members), e);
    }
  }

  /**
   * Applies the entries that the store lacks. Some of them may never have been acknowledged: they
   * take effect late.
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
                  throw new Fault(Sentinel.LOG_DAMAGED, "Entry %s is sealed.".formatted(index));
                }

                @Override
                public void damaged(long offset, String reason) {
                  throw new Fault(Sentinel.LOG_DAMAGED, "%s: %s".formatted(folder, reason));
                }
              });
    } catch (IOException e) {
      throw new Fault(Sentinel.LOG_FAILED, "%s cannot be read.".formatted(folder), e);
    }
  }

  /**
   * Makes the log ready for Ratis.
   *
   * @param isFounder whether the log may begin after the state in the store, which is from a backup
   * @throws Fault {@code STATE_MISMATCH}: entries are neither in the log, nor in a snapshot, nor in
   *     the store; {@code LOG_DAMAGED}: the log is damaged before the last applied entry; {@code
   *     LOG_FAILED}: a file cannot be read or written
   */
  void prepare(LogStateMachine machine, Applier applier, boolean isFounder) {
    long applied = applier.applied().index();
    boolean isLost = first == NONE && snapshot == NONE && applied > 0 && !isFounder;
    if (isLost || first > Math.max(snapshot, applied) + 1) {
      // Never begin a new log here: this member could vote twice in one term.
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
        LOG.warn("The snapshots end before the log. Writing a new one. {}", describe(applied));
        machine.writeSnapshot();
      }
    } catch (IOException | UncheckedIOException e) {
      throw new Fault(Sentinel.LOG_FAILED, "%s cannot be prepared.".formatted(folder), e);
    }
  }

  /**
   * Syncs the log and the votes, or the snapshots. Ratis assumes that everything it reads at its
   * start is durable, but after a kill, some of it may only be in the memory of the system.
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
    return "In %s %s, and %s; %s."
        .formatted(
            folder,
            first == NONE ? "is no log" : "the log begins at index " + first,
            snapshot == NONE
                ? "there is no snapshot"
                : "the newest snapshot is of index " + snapshot,
            applied == 0 ? "the store is empty" : "the store is at index " + applied);
  }
}
