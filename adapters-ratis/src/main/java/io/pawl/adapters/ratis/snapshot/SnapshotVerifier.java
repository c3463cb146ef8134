// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.snapshot;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.AppliedEntry;
import io.pawl.ports.log.Snapshots;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.jspecify.annotations.Nullable;

/// Checks this member's snapshots, without making startup read a whole one. Thread-safe.
///
/// Startup authenticates only the first chunk of the snapshot that it finds. The first scrub or the
/// first transfer authenticates the rest. A snapshot that this member writes or installs later is
/// known to be authentic, so its digest is enough to check it.
///
/// A damaged snapshot is [marked][SnapshotDirectory#markDamaged], and the member must restart. That
/// startup authenticates the whole file, and replaces it with a snapshot of the store.
public final class SnapshotVerifier {
  private final SnapshotDirectory directory;
  private final Snapshots snapshots;

  /// The snapshot that startup found usable, until all of it has been authenticated.
  private volatile @Nullable PartlyAuthenticated fromStartup;

  private record PartlyAuthenticated(Path file, AppliedEntry last) {}

  public SnapshotVerifier(SnapshotDirectory directory, Snapshots snapshots) {
    this.directory = directory;
    this.snapshots = snapshots;
  }

  /// Checks the snapshot that a member finds at startup. Reads only its first chunk, unless it has
  /// no recorded digest.
  ///
  /// @param isFromAnotherHistory given the snapshot's last entry, returns true to reject it
  /// @throws Fault `STORE_UNAVAILABLE` if it cannot be read, or another fault if it is unusable
  public void checkAtStartup(Path file, Predicate<AppliedEntry> isFromAnotherHistory) {
    AppliedEntry last =
        SnapshotDigests.recorded(file).isPresent()
            ? snapshots.peekSnapshot(file)
            : snapshots.verifySnapshot(file, _ -> {});
    SnapshotDirectory.requireNamedAfter(file, last.position());
    if (isFromAnotherHistory.test(last)) {
      throw LogError.SNAPSHOT_MALFORMED.fault("It is from another history.");
    }
    fromStartup = new PartlyAuthenticated(file, last);
  }

  /// Rereads the latest snapshot, if there is one.
  ///
  /// @param pace receives the number of bytes of each read. It may block, or throw
  /// @throws Fault `SNAPSHOT_MALFORMED` if the snapshot is damaged, forged or missing
  public void scrub(IntConsumer pace) throws IOException {
    SnapshotInfo latest = directory.getLatestSnapshot();
    if (latest != null) {
      verify(latest, pace);
    }
  }

  /// Returns once all of a snapshot is known to be authentic. That may take reading it.
  ///
  /// @throws Fault `SNAPSHOT_MALFORMED` if the latest snapshot is damaged, forged or missing
  /// @throws IOException if the snapshot cannot be read, or is unusable and no longer the latest
  public void authenticate(SnapshotInfo snapshot, IntConsumer pace) throws IOException {
    PartlyAuthenticated pending = fromStartup;
    boolean isFromStartup = pending != null && pending.file().equals(fileOf(snapshot).getPath());
    if (isFromStartup && !verify(snapshot, pace)) {
      throw new IOException("A newer snapshot has replaced it.");
    }
  }

  /// Reads a whole snapshot, and returns true if it is usable. Otherwise throws, unless a newer one
  /// has replaced it in the meantime, in which case it returns false.
  private boolean verify(SnapshotInfo snapshot, IntConsumer pace) throws IOException {
    FileInfo file = fileOf(snapshot);
    try {
      if (!SnapshotDigests.isIntact(file, pace)) {
        throw changed(file.getPath());
      }
      authenticateIfFromStartup(file.getPath(), pace);
      return true;
    } catch (Fault fault) {
      if (!snapshot.equals(directory.getLatestSnapshot())) {
        return false;
      }
      if (fault.sentinel() == LogError.SNAPSHOT_MALFORMED) {
        directory.markDamaged(file.getPath());
      }
      throw fault;
    }
  }

  /// Authenticates the rest of the snapshot from startup. Its recorded digest proves nothing,
  /// because an attacker who forges a snapshot can forge its digest too.
  private void authenticateIfFromStartup(Path file, IntConsumer pace) {
    PartlyAuthenticated pending = fromStartup;
    if (pending != null && pending.file().equals(file)) {
      // An authentic snapshot of another history may have been put in its place since startup.
      if (!snapshots.verifySnapshot(file, increments(pace)).equals(pending.last())) {
        throw changed(file);
      }
      fromStartup = null;
    }
  }

  /// Converts reports of the total number of bytes read to the increments that `pace` expects.
  private static LongConsumer increments(IntConsumer pace) {
    AtomicLong previous = new AtomicLong();
    return total -> {
      if (total > previous.get()) {
        pace.accept(Math.toIntExact(total - previous.getAndSet(total)));
      }
    };
  }

  private static FileInfo fileOf(SnapshotInfo snapshot) {
    return snapshot.getFiles().getFirst();
  }

  private static Fault changed(Path file) {
    return LogError.SNAPSHOT_MALFORMED.fault("The snapshot %s has changed on disk.", file);
  }
}
