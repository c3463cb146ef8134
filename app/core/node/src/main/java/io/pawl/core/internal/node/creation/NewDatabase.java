// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.creation;

import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.directory.StoredIdentity;
import io.pawl.core.internal.node.keys.CachingKek;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.node.repair.StoreOpener;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.replica.StoreApplier;
import io.pawl.core.internal.replica.keys.KekChoice;
import io.pawl.core.internal.replica.keys.KeyGenerator;
import io.pawl.core.internal.replica.keys.UnwrappedKeys;
import io.pawl.core.internal.replica.snapshot.Backup;
import io.pawl.core.internal.replica.snapshot.RestoredState;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Faults;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DatabaseId;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.seal.Keystore;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.support.SystemEntropy;
import io.pawl.ports.system.Entropy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes a database of one member into a directory that has none. It works on the calling thread,
/// and starts no node. The member runs for the first time when a node starts on that directory.
///
/// The database exists once its manifest does, and the manifest is written last. Until then, the
/// member is *disposable*: after a crash, the next attempt deletes its files.
public final class NewDatabase {
  private static final Logger LOG = LoggerFactory.getLogger(NewDatabase.class);

  private final NodeSettings settings;
  private final DataDirectory directory;
  private final Kek kek;
  private final Entropy entropy;

  NewDatabase(NodeSettings settings, DataDirectory directory, Kek kek, Entropy entropy) {
    this.settings = settings;
    this.directory = directory;
    this.kek = kek;
    this.entropy = entropy;
  }

  /// Creates an empty database, which generates its data keys when it first starts.
  public static DatabaseId create(NodeSettings settings) {
    try (ResourceStack opened = new ResourceStack()) {
      NewDatabase target = lockEmptyDirectory(settings, opened);
      MemberIdentity member = target.writeEmptyMember();
      return target.commit(member);
    }
  }

  /// Creates a database that has the rows of a backup, new keys and a new ID.
  ///
  /// The file is read three times: to authenticate it, to find its keys, and to copy its rows.
  public static DatabaseId restore(NodeSettings settings, Path path) {
    Path file = readableFile(path);
    try (ResourceStack opened = new ResourceStack()) {
      NewDatabase target = lockEmptyDirectory(settings, opened);
      Backup backup = Backup.authenticate(file, target.kek);
      MemberIdentity member = target.writeRestoredMember(backup, target.newClusterIdFor(backup));
      return target.commit(member);
    } catch (Fault fault) {
      throw withRemedyForRestore(fault);
    }
  }

  /// Opens the KEK, locks the directory, and deletes what an interrupted attempt has left there.
  private static NewDatabase lockEmptyDirectory(NodeSettings settings, ResourceStack opened) {
    settings.checkEngines();
    Kek kek = opened.add(new CachingKek(settings.kek().get()));
    DataDirectory directory =
        opened.add(DataDirectory.open(settings, stored -> requireNoDatabase(settings, stored)));
    directory.members().deleteDisposable();
    return new NewDatabase(settings, directory, kek, new SystemEntropy());
  }

  /// Writes a member without any state. Its store is encrypted under a throwaway key, so that a
  /// start with another KEK fails. The first start generates the real keys, and replaces that
  /// store.
  private MemberIdentity writeEmptyMember() {
    KekChoice.requireSingle(kek);
    ClusterId cluster = ClusterId.initializedBy(settings.name().value(), randomIdPart());
    MemberIdentity member = newDisposableMember(cluster);
    directory.logOf(member).create();
    try (LocalStore store = createStore(member);
        UnwrappedKeys keys = new UnwrappedKeys(kek, new Keystore(cluster))) {
      store.createEmpty(keyGenerator(keys).throwawayRing(), keys::find);
    }
    return member;
  }

  /// Writes a member whose store has the rows of a backup under new keys, and whose log begins
  /// after a snapshot of that store. Both are durable when this method returns.
  MemberIdentity writeRestoredMember(Backup backup, ClusterId cluster) {
    MemberIdentity member = newDisposableMember(cluster);
    try (LocalStore store = createStore(member);
        UnwrappedKeys keys = new UnwrappedKeys(kek, new Keystore(cluster))) {
      KeyGenerator generator = keyGenerator(keys);
      RestoredState restored =
          RestoredState.withNewKeys(
              backup, inherited -> generator.generateForRestore(inherited, backup.cluster()));

      StoreApplier applier = new StoreApplier(cluster, store, keys::find);
      applier.install(restored);
      directory.logOf(member).createWithSnapshotOf(applier);
    } catch (RuntimeException e) {
      directory.members().delete(member.id());
      throw e;
    }
    return member;
  }

  /// Makes the database exist. Records the cluster version before the manifest, so that no earlier
  /// release can open the database.
  private DatabaseId commit(MemberIdentity member) {
    directory.version().raiseTo(ClusterVersion.SUPPORTED);
    directory.members().writeManifest(member); // The commit point: atomic and durable.
    DatabaseId id = member.clusterId().database();
    LOG.info("Wrote database {} to {}.", id, settings.data());
    return id;
  }

  /// Returns a random id, whose database ID marks it as a successor of the backup's database.
  private ClusterId newClusterIdFor(Backup backup) {
    return backup.cluster().succeededBy(settings.name().value(), randomIdPart());
  }

  /// Picks the id of the cluster's first member, which has no log or store yet.
  private MemberIdentity newDisposableMember(ClusterId cluster) {
    return directory.members().allocate(cluster, /* bootstrapper= */ true);
  }

  private LocalStore createStore(MemberIdentity member) {
    return new StoreOpener(settings, directory, kek, entropy).openStopped(member);
  }

  private KeyGenerator keyGenerator(UnwrappedKeys keys) {
    return new KeyGenerator(settings.name(), keys, entropy, settings.wallClock()::millis);
  }

  /// Draws the random part of a new cluster's id.
  long randomIdPart() {
    return entropy.nextBytes(Long.BYTES).getLong();
  }

  private static void requireNoDatabase(NodeSettings settings, StoredIdentity stored) {
    if (stored.database().isPresent()) {
      throw ClusterError.ALREADY_INITIALIZED.fault(
          "Nothing was changed, because %s already holds database %s.",
          settings.data(), stored.database().get());
    }
    stored.requireNoLogWithoutMarker();
  }

  /// Resolves links, because backups are opened without following them.
  private static Path readableFile(Path backup) {
    if (!Files.isRegularFile(backup) || !Files.isReadable(backup)) {
      throw RequestError.FILE_UNREADABLE.fault("%s is not a readable file.", backup);
    }
    try {
      return backup.toRealPath();
    } catch (IOException e) {
      throw RequestError.FILE_UNREADABLE.fault(e, "%s: %s.", backup, e);
    }
  }

  /// Replaces the remedy of a disk error. The usual one is to restart the node, which would find no
  /// database after a failed restore.
  private static Fault withRemedyForRestore(Fault fault) {
    return fault.sentinel().isAnyOf(StoreError.STORE_UNAVAILABLE, LogError.LOG_FAILED)
        ? Faults.withRemedy(
            fault,
            "Check the disk, its free space and the file permissions, then repeat the restore.")
        : fault;
  }
}
