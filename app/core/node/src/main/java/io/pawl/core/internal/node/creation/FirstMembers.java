// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.creation;

import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.lifecycle.Damage;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.node.lifecycle.Platform;
import io.pawl.core.internal.node.lifecycle.RecoveryMode;
import io.pawl.core.internal.node.repair.StoreOpener;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.replica.StoreApplier;
import io.pawl.core.internal.replica.keys.KekChoice;
import io.pawl.core.internal.replica.keys.KeyGenerator;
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
import io.pawl.domain.machine.State;
import io.pawl.domain.seal.Keystore;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.system.Entropy;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates the store and the log of a new cluster's first member.
public record FirstMembers(
    NodeSettings settings,
    DataDirectory directory,
    Kek kek,
    Entropy entropy,
    InstantSource wallClock) {
  private static final Logger LOG = LoggerFactory.getLogger(FirstMembers.class);

  /// Errors for which a recovery ignores the store. A wrong KEK still fails the log replay.
  private static final Set<Sentinel> UNUSABLE_STORE =
      Set.of(
          LogError.SNAPSHOT_EMPTY,
          StoreError.STORE_UNSUPPORTED,
          StoreError.NATIVE_LIBRARY_UNAVAILABLE,
          KekError.KEK_MISMATCH);

  /// How much of a log was replayed.
  private record Extent(LogPosition applied, boolean isComplete) {}

  /// Creates the first member of a new, empty database.
  public MemberIdentity empty() {
    KekChoice.requireSingle(kek);
    MemberIdentity first = directory.members().allocate(newClusterId(), /* isFirstMember= */ true);
    directory.logOf(first).create();
    bindToKek(first);
    return first;
  }

  /// Creates an empty store under a throwaway key, so that a start with another KEK fails. The
  /// first start generates the real keys, and its bootstrap replaces this store.
  private void bindToKek(MemberIdentity first) {
    try (LocalStore store = openStore(first);
        UnwrappedKeys keys = new UnwrappedKeys(kek, new Keystore(first.clusterId()))) {
      store.createEmpty(keyGenerator(keys).throwawayRing(), keys::find);
    }
  }

  /// Creates the first member of a new database that has the state of a backup.
  MemberIdentity fromBackup(Path file) {
    try {
      Backup backup = Backup.open(file, kek);
      return fromBackup(backup.cluster().succeededBy(name(), random()), backup);
    } finally {
      directory.backups().deleteRecovery();
    }
  }

  private MemberIdentity fromBackup(ClusterId cluster, Backup backup) {
    MemberIdentity first = directory.members().allocate(cluster, /* isFirstMember= */ true);
    try {
      build(first, backup);
    } catch (RuntimeException e) {
      directory.members().delete(first.id());
      throw e;
    }
    return first;
  }

  /// Implements [Platform#replay].
  public Platform.Rebuilt fromMember(MemberIdentity stopped, RecoveryMode mode) {
    Extent extent = writeBackup(stopped, mode == RecoveryMode.FORCED);
    ClusterId cluster = mode.successorOf(stopped.clusterId(), name(), random());
    try {
      MemberIdentity first = fromBackup(cluster, Backup.open(directory.backups().recovery(), kek));
      return new Platform.Rebuilt(first, extent.applied(), extent.isComplete());
    } finally {
      directory.backups().deleteRecovery();
    }
  }

  private LocalStore openStore(MemberIdentity member) {
    return new StoreOpener(settings, directory, kek, entropy).openStopped(member);
  }

  private KeyGenerator keyGenerator(UnwrappedKeys keys) {
    return new KeyGenerator(settings.name(), keys, entropy, wallClock::millis);
  }

  private ClusterId newClusterId() {
    return ClusterId.initializedBy(name(), random());
  }

  private String name() {
    return settings.name().value();
  }

  private long random() {
    return entropy.nextBytes(Long.BYTES).getLong();
  }

  /// Builds a member's store and log from a backup.
  private void build(MemberIdentity first, Backup backup) {
    try (LocalStore store = openStore(first);
        UnwrappedKeys keys = new UnwrappedKeys(kek, new Keystore(first.clusterId()))) {
      KeyGenerator generator = keyGenerator(keys);
      StoreApplier applier = new StoreApplier(first.clusterId(), store, keys::find);
      applier.restore(backup, state -> generator.bootstrapFromBackup(state, backup.cluster()));
      directory.logOf(first).createAfter(applier);
    }
  }

  /// Writes a backup of a stopped member, including the entries that are only in its log. They are
  /// replayed into a scratch store: some may be uncommitted, and must not reach the member's own
  /// store in case the recovery does not go ahead.
  ///
  /// @param force whether to keep the entries before any damage in the log, instead of failing
  private Extent writeBackup(MemberIdentity member, boolean force) {
    MemberIdentity scratch = directory.members().allocate(member.clusterId(), false);
    try (LocalStore replayed = openStore(scratch);
        UnwrappedKeys keys = new UnwrappedKeys(kek, new Keystore(member.clusterId()))) {
      StoreApplier replay = new StoreApplier(member.clusterId(), replayed, kek::unwrap);
      if (exportStore(member)) {
        replay.readSnapshot(directory.backups().recovery());
      }
      directory.backups().deleteRecovery();
      boolean isComplete = true;
      RaftCipher cipher = RaftCipher.of(keys, new State(replayed));
      try {
        directory.logOf(member).replay(replay, /* snapshots= */ replay, cipher);
      } catch (Fault fault) {
        if (!force || !Damage.isDamage(fault) || replay.applied().index() == 0) {
          throw fault;
        }
        LOG.warn("Recovering only up to entry {}. {}", replay.applied().index(), fault.detail());
        isComplete = false;
      }
      replay.writeSnapshot(directory.backups().recovery());
      if (!isComplete) {
        directory.members().disown(member.id());
        LOG.warn(
            "The entries that were not recovered remain in {}. Delete that directory when you no longer need them.",
            directory.filesOf(member).home());
      }
      return new Extent(replay.applied(), isComplete);
    } finally {
      directory.members().delete(scratch.id());
    }
  }

  /// Writes a stopped member's store to the backup file. Returns false if the store is empty or
  /// unusable, in which case the state has to come from the member's snapshot and log.
  private boolean exportStore(MemberIdentity member) {
    try (LocalStore store = openStore(member)) {
      new StoreApplier(member.clusterId(), store, kek::unwrap)
          .writeSnapshot(directory.backups().recovery());
      return true;
    } catch (Fault fault) {
      if (UNUSABLE_STORE.contains(fault.sentinel()) || Damage.isDamage(fault)) {
        return false;
      }
      throw fault;
    }
  }
}
