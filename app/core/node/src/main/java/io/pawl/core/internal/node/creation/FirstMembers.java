// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.creation;

import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.node.repair.StoreOpener;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.replica.StoreApplier;
import io.pawl.core.internal.replica.keys.KekChoice;
import io.pawl.core.internal.replica.keys.KeyGenerator;
import io.pawl.core.internal.replica.keys.UnwrappedKeys;
import io.pawl.core.internal.replica.snapshot.Backup;
import io.pawl.core.internal.replica.snapshot.Restore;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.rotation.KeyChange;
import io.pawl.domain.seal.Keystore;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.system.Entropy;
import java.nio.file.Path;
import java.time.InstantSource;

/// Creates the store and the log of a new cluster's first member. The member stays disposable until
/// the caller adopts it.
final class FirstMembers {
  private final NodeName node;
  private final DataDirectory directory;
  private final Kek kek;
  private final Entropy entropy;
  private final InstantSource wallClock;
  private final StoreOpener stores;

  /// Derives the id of a new cluster from that of the cluster whose state it takes over.
  @FunctionalInterface
  interface Successor {
    ClusterId of(ClusterId old, String node, long random);
  }

  FirstMembers(NodeSettings settings, DataDirectory directory, Kek kek, Entropy entropy) {
    this.node = settings.name();
    this.directory = directory;
    this.kek = kek;
    this.entropy = entropy;
    this.wallClock = settings.wallClock();
    this.stores = new StoreOpener(settings, directory, kek, entropy);
  }

  /// Creates a member without any state. Its store is encrypted under a throwaway key, so that a
  /// start with another KEK fails. The first start generates the real keys, and replaces that
  /// store.
  MemberIdentity empty() {
    KekChoice.requireSingle(kek);
    ClusterId cluster = ClusterId.initializedBy(node.value(), random());
    MemberIdentity first = directory.members().allocate(cluster, /* isFirstMember= */ true);
    directory.logOf(first).create();
    try (LocalStore store = stores.openStopped(first);
        UnwrappedKeys keys = new UnwrappedKeys(kek, new Keystore(cluster))) {
      store.createEmpty(keyGenerator(keys).throwawayRing(), keys::find);
    }
    return first;
  }

  /// Creates a member that has the state of a backup, and new keys. Its log starts after a snapshot
  /// of that state.
  MemberIdentity fromBackup(Path file, Successor successor) {
    Backup backup = Backup.open(file, kek);
    ClusterId cluster = successor.of(backup.cluster(), node.value(), random());
    MemberIdentity first = directory.members().allocate(cluster, /* isFirstMember= */ true);
    try (LocalStore store = stores.openStopped(first);
        UnwrappedKeys keys = new UnwrappedKeys(kek, new Keystore(cluster))) {
      Restore restore = Restore.read(backup);
      KeyChange.Bootstrap newKeys =
          keyGenerator(keys).bootstrapFromBackup(restore.inherited(), backup.cluster());
      StoreApplier applier = new StoreApplier(cluster, store, keys::find);
      applier.install(restore.withKeys(newKeys));
      directory.logOf(first).createAfter(applier);
    } catch (RuntimeException e) {
      directory.members().delete(first.id());
      throw e;
    }
    return first;
  }

  private KeyGenerator keyGenerator(UnwrappedKeys keys) {
    return new KeyGenerator(node, keys, entropy, wallClock::millis);
  }

  private long random() {
    return entropy.nextBytes(Long.BYTES).getLong();
  }
}
