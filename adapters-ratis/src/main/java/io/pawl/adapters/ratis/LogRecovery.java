// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import com.google.common.io.MoreFiles;
import io.pawl.adapters.ratis.disk.AuthenticatedHistory;
import io.pawl.adapters.ratis.disk.ConfigurationFile;
import io.pawl.adapters.ratis.disk.LogAuthenticator;
import io.pawl.adapters.ratis.disk.LogInspection;
import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.adapters.ratis.snapshot.SnapshotDirectory;
import io.pawl.adapters.ratis.snapshot.SnapshotInbox;
import io.pawl.adapters.ratis.snapshot.SnapshotVerifier;
import io.pawl.adapters.ratis.snapshot.Snapshotter;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.machine.AppliedEntry;
import io.pawl.ports.log.Applier;
import io.pawl.ports.log.LogCipher;
import io.pawl.ports.log.LogSettings;
import io.pawl.ports.log.Snapshots;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Prepares a member's files at startup, so that Ratis can open them. Ratis authenticates nothing,
/// and hangs silently on entries that are in neither the log nor a snapshot.
///
/// A recovery first deletes temporary files, and installs the snapshot if that is ahead of the
/// store. It then checks that the log is authentic, and that the log, the snapshot and the store
/// fit together. Only then does it repair the log, which may mean writing a new snapshot and
/// cutting entries.
final class LogRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(LogRecovery.class);

  /// The applied index of a store that has just been restored from a backup. Such a store has no
  /// configuration yet.
  static final long RESTORED_INDEX = 1;

  /// The files as they were before this recovery.
  private final RaftDirectory files;

  private final Applier applier;
  private final Snapshots snapshots;
  private final LogCipher cipher;
  private final Snapshotter snapshotter;
  private final SnapshotVerifier snapshotVerifier;
  private final Consumer<Fault> onUnusableSnapshot;

  LogRecovery(
      LogSettings settings,
      Applier applier,
      Snapshots snapshots,
      LogCipher cipher,
      Snapshotter snapshotter,
      SnapshotVerifier snapshotVerifier) {
    this.files = RaftDirectory.of(settings.files());
    this.applier = applier;
    this.snapshots = snapshots;
    this.cipher = cipher;
    this.snapshotter = snapshotter;
    this.snapshotVerifier = snapshotVerifier;
    this.onUnusableSnapshot = settings.onUnusableSnapshot();
  }

  /// Checks and repairs the files, and returns a summary of the log. Must be called only once.
  ///
  /// @throws Fault `LOG_DAMAGED` if a synced entry or the configuration is in neither the log, the
  ///   snapshot nor the store, `LOG_ENTRY_ALTERED` if any entry is not authentic or is from another
  ///   history, `VOTE_LOST` if only the term and vote are missing, or `LOG_FAILED` if a file cannot
  ///   be read or written
  AuthenticatedHistory run() {
    try {
      cleanUpAndSync();
      files.installSnapshotIfAhead(applier, snapshots);

      long appliedIndex = RaftDirectory.appliedIndex(applier);
      LogAuthenticator authenticator = new LogAuthenticator(files.log(), cipher);
      LogInspection inspection = files.readCompleteLog(appliedIndex, authenticator::verify);
      authenticator.verifyConfigurationFile();
      authenticator.requireSameHistory(applier.lastApplied());
      files.requireOrCreateVoteFile();

      // The repair may drop applied entries, so first save what they contain.
      AuthenticatedHistory history = authenticator.history();
      saveAppliedConfiguration(history, appliedIndex);
      ensureSnapshotBefore(inspection.firstIndex(), history);
      inspection.repair();
      history.setFirstIndex(inspection.firstIndex());
      return history;
    } catch (IOException | UncheckedIOException e) {
      throw LogError.LOG_FAILED.fault(
          e, "Cannot recover the log in %s: %s.", files.directory(), e.getMessage());
    }
  }

  /// Deletes what the last process left half done, and makes the rest durable. Ratis assumes that
  /// whatever it reads at startup is durable, but after the process was killed, some of it may only
  /// be in the page cache.
  private void cleanUpAndSync() throws IOException {
    new SnapshotInbox(files.directory()).clear();
    // Ratis would trust this file, which is not authenticated. It writes a new one if necessary.
    Files.deleteIfExists(files.log().bootstrapFile());
    syncWithFiles(files.directory().resolve(StoredLog.SEGMENT_DIRECTORY));
    syncWithFiles(new SnapshotDirectory(files.directory()).path());
  }

  private static void syncWithFiles(Path directory) throws IOException {
    if (Files.isDirectory(directory)) {
      for (Path file : MoreFiles.listFiles(directory)) {
        DurableFile.sync(file);
      }
      DurableFile.sync(directory);
    }
  }

  /// Copies the newest applied configuration to the configuration file. Ratis does that only when
  /// it delivers the entry, and it does not deliver an applied entry again.
  private void saveAppliedConfiguration(AuthenticatedHistory history, long appliedIndex)
      throws IOException {
    ConfigurationFile configuration = files.log().configuration();
    if (appliedIndex > RESTORED_INDEX && history.configurations().isEmpty()) {
      throw LogError.LOG_DAMAGED.fault("%s is missing or corrupt.", configuration.file());
    }
    Optional<LogEntryProto> applied = history.newestConfigurationUpTo(appliedIndex);
    if (applied.isPresent()) {
      configuration.advance(applied.get());
    }
  }

  /// Makes sure that a usable snapshot covers the entries before the start of the repaired log.
  private void ensureSnapshotBefore(long firstIndex, AuthenticatedHistory history)
      throws IOException {
    if (firstIndex > files.snapshotIndex() + 1) {
      LOG.warn("Writing a snapshot, because none covers the entries before {}.", firstIndex);
      snapshotter.write();
    } else if (files.hasSnapshot()) {
      replaceSnapshotIfUnusable(history);
    }
  }

  /// Writes a new snapshot from the store if the latest one is damaged or from another history. As
  /// the leader, this member would otherwise send the unusable snapshot to its followers.
  private void replaceSnapshotIfUnusable(AuthenticatedHistory history) throws IOException {
    try {
      snapshotVerifier.checkAtStartup(
          files.latestSnapshot().orElseThrow(), last -> isFromAnotherHistory(last, history));
    } catch (Fault unusable) {
      if (unusable.sentinel() == StoreError.STORE_UNAVAILABLE) {
        throw unusable; // The snapshot may be intact.
      }
      LOG.warn("Replacing the snapshot with a new one from the store. {}", unusable.detail());
      onUnusableSnapshot.accept(unusable);
      snapshotter.write();
    }
  }

  /// Returns whether a snapshot disagrees with the log, or with a store that is at the same index.
  private boolean isFromAnotherHistory(AppliedEntry snapshot, AuthenticatedHistory history) {
    return history.contradicts(snapshot)
        || (files.snapshotIndex() == RaftDirectory.appliedIndex(applier)
            && !snapshot.equals(applier.lastApplied()));
  }
}
