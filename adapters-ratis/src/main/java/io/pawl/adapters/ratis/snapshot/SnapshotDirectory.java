// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.snapshot;

import com.google.common.io.MoreFiles;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.LogPosition;
import io.pawl.ports.log.Applier;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.support.FileIdentity;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This member's snapshots, stored where Ratis expects them. Each is a single engine-independent
/// file named after its log position, and is renamed into place only once it is complete and
/// durable, whether this member wrote it or received it. Beside it lies its
/// [digest][SnapshotDigests].
///
/// [#open] finds the latest snapshot, and this object keeps track of it from then on. [#newest] and
/// the static methods go by the files alone, so they also work on a stopped member.
public final class SnapshotDirectory implements StateMachineStorage {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotDirectory.class);

  /// The faults that damage to a snapshot's header can cause.
  private static final Set<Sentinel> HEADER_FAULTS =
      Set.of(KekError.KEK_MISMATCH, LogError.SNAPSHOT_VERSION_UNKNOWN);

  /// `snapshot.TERM_INDEX`. Rejects leading zeros, so that each position has only one file name,
  /// and a new snapshot overwrites an existing one at the same position. No snapshot ends at index
  /// 0, and such a file would never be authenticated.
  private static final Pattern NAME =
      Pattern.compile("snapshot\\.(0|[1-9]\\d{0,17})_([1-9]\\d{0,17})");

  private final Path directory;
  private final SnapshotInbox inbox;

  /// Identifies the group's directory as [#open] found it.
  private volatile Optional<FileIdentity> opened = Optional.empty();

  private volatile @Nullable SingleFileSnapshotInfo latest;

  /// @param groupDirectory the Raft group's storage directory
  public SnapshotDirectory(Path groupDirectory) {
    this.directory = groupDirectory.resolve("sm");
    this.inbox = new SnapshotInbox(groupDirectory);
  }

  public Path path() {
    return directory;
  }

  @Override
  public void init(RaftStorage storage) throws IOException {
    open();
  }

  /// Returns a decoy instead of the real directory, because Ratis replaces whichever directory this
  /// method returns when it installs a snapshot.
  @Override
  public File getSnapshotDir() {
    return inbox.decoyDirectory().toFile();
  }

  /// Throws if another directory has taken the place of the one that was [opened][#open], for
  /// example because a volume was mounted over it.
  void requireInPlace() throws IOException {
    if (opened.isPresent()) {
      opened.get().requireInPlace();
    }
  }

  /// Locates the latest snapshot. Reads it only if its digest has not been recorded.
  public synchronized void open() throws IOException {
    DurableFile.createDirectories(directory);
    opened = Optional.of(new FileIdentity(inbox.groupDirectory()));
    Optional<Path> newest = newest();
    if (newest.isPresent()) {
      Path file = newest.get();
      Optional<MD5Hash> recorded = SnapshotDigests.recorded(file);
      FileInfo info =
          new FileInfo(file, recorded.isPresent() ? recorded.get() : SnapshotDigests.compute(file));
      if (recorded.isEmpty()) {
        recordDigest(info);
      }
      latest = new SingleFileSnapshotInfo(info, positionOf(file));
    }
  }

  /// Only logs a failure, because a startup that finds no digest computes it.
  private static void recordDigest(FileInfo file) {
    try {
      SnapshotDigests.record(file);
    } catch (IOException e) {
      LOG.warn("Cannot record the digest of {}. Check the disk.", file.getPath(), e);
    }
  }

  /// Erases the recorded digest of a snapshot, so that the next startup authenticates the whole
  /// file, and finds the damage again.
  public void markDamaged(Path snapshot) {
    try {
      requireInPlace();
      if (Files.exists(snapshot)) {
        SnapshotDigests.erase(snapshot);
      }
    } catch (IOException e) {
      LOG.warn("Cannot mark {} as damaged. Check the disk.", snapshot, e);
    }
  }

  /// Returns the last index that the latest snapshot covers, or -1 if there is none.
  public long latestIndex() {
    SingleFileSnapshotInfo snapshot = latest;
    return snapshot == null ? RaftLog.INVALID_LOG_INDEX : snapshot.getIndex();
  }

  /// Returns the latest snapshot, or null if there is none.
  @Override
  public @Nullable SingleFileSnapshotInfo getLatestSnapshot() {
    return latest;
  }

  /// Deletes all but the latest snapshot. This normally waits until the next snapshot is written,
  /// because a follower may still be receiving an older one. An operator can request it sooner.
  public void deleteOldSnapshots() throws IOException {
    requireInPlace();
    for (Path old : newestFirst().stream().skip(1).toList()) {
      Files.deleteIfExists(old);
      Files.deleteIfExists(SnapshotDigests.fileOf(old));
    }
  }

  /// The space that [#deleteOldSnapshots] would free, or 0 if that cannot be read.
  long oldSnapshotBytes() {
    try {
      return newestFirst().stream().skip(1).mapToLong(old -> old.toFile().length()).sum();
    } catch (IOException _) {
      return 0;
    }
  }

  /// Durably moves a finished snapshot into this directory. Does nothing if a snapshot at least as
  /// recent has been installed in the meantime.
  public void publish(Path file, LogPosition position) throws IOException {
    MD5Hash digest = SnapshotDigests.compute(file);
    moveIn(new FileInfo(file, digest), TermIndex.valueOf(position.term(), position.index()));
  }

  /// Durably moves the snapshot that Ratis has just received and verified into this directory.
  void publishReceived() throws IOException {
    FileInfo received = inbox.received();
    DurableFile.sync(received.getPath());
    moveIn(received, positionOf(received.getPath()));
  }

  private synchronized void moveIn(FileInfo file, TermIndex position) throws IOException {
    SingleFileSnapshotInfo current = latest;
    if (current != null && current.getIndex() >= position.getIndex()) {
      return;
    }
    Path target =
        directory.resolve(
            SimpleStateMachineStorage.getSnapshotFileName(position.getTerm(), position.getIndex()));
    requireInPlace();
    DurableFile.createDirectories(directory);
    // Startup may replace a snapshot at the same position, whose digest must not survive a crash.
    Files.deleteIfExists(SnapshotDigests.fileOf(target));
    Files.move(file.getPath(), target, StandardCopyOption.ATOMIC_MOVE);
    DurableFile.sync(directory);
    FileInfo moved = new FileInfo(target, file.getFileDigest());
    recordDigest(moved);
    latest = new SingleFileSnapshotInfo(moved, position);
  }

  @Override
  public void format() {
    // An empty directory needs no formatting.
  }

  @Override
  public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) {
    // Ratis calls this after nearly every entry. Cleaning up once per snapshot is enough.
  }

  /// Returns the latest snapshot file, or empty if there is none or the directory is missing.
  public Optional<Path> newest() throws IOException {
    return newestFirst().stream().findFirst();
  }

  List<Path> newestFirst() throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    return MoreFiles.listFiles(directory).stream()
        .filter(file -> NAME.matcher(String.valueOf(file.getFileName())).matches())
        .sorted(Comparator.comparing(SnapshotDirectory::positionOf).reversed())
        .toList();
  }

  // Reading a snapshot file.

  /// Installs a snapshot, and checks it against its file name, which is not authenticated. Ratis
  /// trusts the name, and would skip the entries between the two positions.
  ///
  /// @param installation reads the snapshot into the applier's state
  public static void install(Path file, Applier applier, Consumer<Path> installation) {
    long index = positionOf(file).getIndex();
    String subject = "the snapshot at index %s (%s bytes)".formatted(index, file.toFile().length());
    Timestamp start = Timestamp.currentTime();
    LOG.info("Loading {}.", subject);
    try {
      read(file, installation);
      requireNamedAfter(file, applier.lastApplied().position());
    } catch (RuntimeException e) {
      Object cause = e instanceof Fault fault ? fault.sentinel() : e.getClass().getName();
      LOG.info("Loading {} failed after {} ms. {}", subject, start.elapsedTimeMs(), cause);
      throw e;
    }
    LOG.info("Loaded {} in {} ms.", subject, start.elapsedTimeMs());
  }

  /// Passes a snapshot to a reader, and [diagnoses][#diagnose] its failure.
  public static void read(Path file, Consumer<Path> reader) {
    try {
      reader.accept(file);
    } catch (Fault fault) {
      throw diagnose(file, fault);
    }
  }

  /// Returns the fault to report for a snapshot that could not be read. A damaged header can make a
  /// snapshot appear to need another KEK or a newer release. Such a failure becomes
  /// `SNAPSHOT_MALFORMED` if the file no longer matches its recorded digest.
  public static Fault diagnose(Path file, Fault fault) {
    boolean mayBeDamage = HEADER_FAULTS.contains(fault.sentinel());
    if (mayBeDamage && SnapshotDigests.contradictsRecord(file, /* pace= */ _ -> {})) {
      return LogError.SNAPSHOT_MALFORMED.fault(fault, "%s does not match its digest.", file);
    }
    return fault;
  }

  /// Throws `SNAPSHOT_MALFORMED` unless a snapshot has the name of its last entry.
  public static void requireNamedAfter(Path file, LogPosition last) {
    if (!positionOf(file).equals(TermIndex.valueOf(last.term(), last.index()))) {
      throw LogError.SNAPSHOT_MALFORMED.fault("%s has been renamed: it ends at %s.", file, last);
    }
  }

  /// Returns the position of a snapshot's last entry, according to its file name.
  public static TermIndex positionOf(Path file) {
    return SimpleStateMachineStorage.getTermIndexFromSnapshotFile(file.toFile());
  }
}
