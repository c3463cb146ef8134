// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.creation;

import io.pawl.core.internal.node.directory.BackupFiles;
import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.lifecycle.Damage;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.node.lifecycle.Rebuilt;
import io.pawl.core.internal.node.lifecycle.RecoveryMode;
import io.pawl.core.internal.node.repair.StoreOpener;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.replica.StoreApplier;
import io.pawl.core.internal.replica.keys.RaftCipher;
import io.pawl.core.internal.replica.keys.UnwrappedKeys;
import io.pawl.core.internal.replica.snapshot.Backup;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.LogPosition;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.seal.Keystore;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.system.Entropy;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Builds the first member of a recovered cluster from all that a stopped member has stored. It
/// writes a backup of that member, and then restores it:
///
/// ```
/// the member's store  -->  a scratch store  -->  a backup  -->  the first member
/// the member's log    -->
/// ```
///
/// The log may have uncommitted entries, which must not reach the member's own store in case the
/// recovery does not go ahead. They are therefore replayed into the scratch store.
public final class RecoveryReplay {
  private static final Logger LOG = LoggerFactory.getLogger(RecoveryReplay.class);

  /// Errors for which a recovery ignores the store, and uses only the snapshot and the log.
  /// Ignoring `KEK_MISMATCH` is safe, because a wrong KEK also fails the replay of the log.
  private static final Set<Sentinel> UNUSABLE_STORE =
      Set.of(
          LogError.SNAPSHOT_EMPTY,
          StoreError.STORE_UNSUPPORTED,
          StoreError.NATIVE_LIBRARY_UNAVAILABLE,
          KekError.KEK_MISMATCH);

  private final NodeName node;
  private final DataDirectory directory;
  private final Kek kek;
  private final StoreOpener stores;
  private final NewDatabase newDatabase;

  public RecoveryReplay(NodeSettings settings, DataDirectory directory, Kek kek, Entropy entropy) {
    this.node = settings.name();
    this.directory = directory;
    this.kek = kek;
    this.stores = new StoreOpener(settings, directory, kek, entropy);
    this.newDatabase = new NewDatabase(settings, directory, kek, entropy);
  }

  /// Creates the files of a new cluster's first member from all that a stopped member has stored.
  ///
  /// @param mode a forced recovery keeps the entries before any damage in the log, instead of
  ///   failing
  public Rebuilt run(MemberIdentity stopped, RecoveryMode mode) {
    ClusterId cluster = stopped.clusterId();
    BackupFiles backups = directory.backups();
    boolean isComplete;
    LogPosition applied;

    MemberIdentity scratch = directory.members().allocate(cluster, /* bootstrapper= */ false);
    try (LocalStore store = stores.openStopped(scratch)) {
      StoreApplier applier = new StoreApplier(cluster, store, kek::unwrap);
      copyStore(stopped, applier);
      isComplete = replayLog(stopped, applier, mode);
      applied = applier.applied();
      applier.writeSnapshot(backups.recovery());
      if (!isComplete) {
        leaveToOperator(stopped);
      }
    } finally {
      directory.members().delete(scratch.id());
    }

    try {
      Backup backup = Backup.authenticate(backups.recovery(), kek);
      ClusterId successor =
          mode.successorOf(backup.cluster(), node.value(), newDatabase.randomIdPart());
      MemberIdentity first = newDatabase.writeRestoredMember(backup, successor);
      return new Rebuilt(first, applied, isComplete);
    } finally {
      backups.deleteRecovery();
    }
  }

  /// Copies a member's store through a temporary snapshot. If the store is empty or unusable, the
  /// whole state has to come from the member's own snapshot and log.
  private void copyStore(MemberIdentity stopped, StoreApplier target) {
    if (exportStore(stopped)) {
      target.readSnapshot(directory.backups().recovery());
    }
    directory.backups().deleteRecovery();
  }

  /// Writes a member's store to the recovery file. Returns false if the store is empty or unusable.
  private boolean exportStore(MemberIdentity stopped) {
    try (LocalStore store = stores.openStopped(stopped)) {
      StoreApplier source = new StoreApplier(stopped.clusterId(), store, kek::unwrap);
      source.writeSnapshot(directory.backups().recovery());
      return true;
    } catch (Fault fault) {
      if (UNUSABLE_STORE.contains(fault.sentinel()) || Damage.isDamage(fault)) {
        return false;
      }
      throw fault;
    }
  }

  /// Applies a member's log, and returns whether it has reached the end. Only a forced recovery
  /// keeps the entries before any damage, instead of failing.
  private boolean replayLog(MemberIdentity stopped, StoreApplier target, RecoveryMode mode) {
    try (UnwrappedKeys keys = new UnwrappedKeys(kek, new Keystore(stopped.clusterId()))) {
      RaftCipher cipher = RaftCipher.of(keys, target.state());
      directory.logOf(stopped).replay(target, /* snapshots= */ target, cipher);
      return true;
    } catch (Fault fault) {
      boolean canSalvage =
          mode == RecoveryMode.FORCED && Damage.isDamage(fault) && target.applied().index() != 0;
      if (!canSalvage) {
        throw fault;
      }
      LOG.warn("Recovering only up to entry {}. {}", target.applied().index(), fault.detail());
      return false;
    }
  }

  /// Keeps the cleanup from deleting a member whose log may have the only copy of some writes.
  private void leaveToOperator(MemberIdentity stopped) {
    directory.members().disown(stopped.id());
    LOG.warn(
        "The entries that were not recovered remain in {}. Delete that directory when you no longer need them.",
        directory.filesOf(stopped).home());
  }
}
