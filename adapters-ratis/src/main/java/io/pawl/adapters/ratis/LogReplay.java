// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import io.pawl.adapters.ratis.disk.LogAuthenticator;
import io.pawl.adapters.ratis.disk.StoredEntry;
import io.pawl.adapters.ratis.snapshot.SnapshotDirectory;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.AppliedEntry;
import io.pawl.domain.machine.LogPosition;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.Applier;
import io.pawl.ports.log.LogCipher;
import io.pawl.ports.log.Snapshots;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/// Reads the latest snapshot and the log of a stopped member, without Ratis, and authenticates
/// both. It either applies them to a store, or only verifies that they could rebuild one. It does
/// not repair them.
final class LogReplay {
  private final RaftDirectory files;
  private final LogCipher cipher;

  LogReplay(RaftDirectory files, LogCipher cipher) {
    this.files = files;
    this.cipher = cipher;
  }

  /// Applies every entry that the store is missing, committed or not. A write that was never
  /// acknowledged may therefore take effect late.
  void applyTo(Applier applier, Snapshots snapshots) {
    try {
      files.installSnapshotIfAhead(applier, snapshots);
      LogAuthenticator authenticator = new LogAuthenticator(files.log(), cipher);
      files.readCompleteLog(
          RaftDirectory.appliedIndex(applier),
          entry ->
              authenticator.verify(entry).ifPresent(content -> apply(entry, content, applier)));
    } catch (IOException e) {
      throw cannotRead(e);
    }
  }

  private void apply(StoredEntry entry, Bytes content, Applier applier) {
    LogPosition position = new LogPosition(entry.term(), entry.index());
    entry.link().checkApplicable(position, applier.lastApplied());
    if (position.isAfter(applier.lastApplied().position())) {
      List<Proposal> proposals = cipher.openEntry(content);
      applier.apply(new Applier.Entry(position, entry.link().lineage(), proposals));
    }
  }

  /// Checks that the files could rebuild an empty store: they are authentic, no synced entry is
  /// lost, and the log continues the snapshot.
  ///
  /// @param snapshotVerifier authenticates a snapshot, and returns its last entry
  void verify(Function<Path, AppliedEntry> snapshotVerifier) {
    try {
      AppliedEntry start =
          files
              .latestSnapshot()
              .map(file -> verifySnapshot(file, snapshotVerifier))
              .orElse(AppliedEntry.NONE);
      LogAuthenticator authenticator = new LogAuthenticator(files.log(), cipher);
      files.readCompleteLog(files.snapshotIndex(), authenticator::verify);
      authenticator.requireSameHistory(start);
    } catch (IOException e) {
      throw cannotRead(e);
    }
  }

  private static AppliedEntry verifySnapshot(Path file, Function<Path, AppliedEntry> verifier) {
    try {
      AppliedEntry last = verifier.apply(file);
      SnapshotDirectory.requireNamedAfter(file, last.position());
      return last;
    } catch (Fault fault) {
      throw SnapshotDirectory.diagnose(file, fault);
    }
  }

  private Fault cannotRead(IOException cause) {
    return LogError.LOG_FAILED.fault(cause, "Cannot read %s.", files.directory());
  }
}
