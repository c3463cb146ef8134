// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.repair;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.directory.MemberFiles;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.replica.keys.KeyGenerator;
import io.pawl.core.internal.replica.keys.RaftCipher;
import io.pawl.core.internal.replica.keys.UnwrappedKeys;
import io.pawl.core.internal.replica.snapshot.SnapshotFile;
import io.pawl.core.internal.replica.store.DiskLocation;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.core.internal.replica.store.StoreEncryption;
import io.pawl.core.internal.replica.store.StoreLocation;
import io.pawl.core.internal.replica.store.StoreSettings;
import io.pawl.core.internal.replica.store.StoreSizes;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.machine.AppliedEntry;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.State;
import io.pawl.domain.seal.Keystore;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.system.Entropy;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/// Opens a member's store.
///
/// If that fails with `STORE_CORRUPTED`, the lifecycle *quarantines* the store by moving it aside,
/// and the next start rebuilds it from the snapshot and the log. This class makes the two checks
/// that protect the store's data. Before the quarantine, the KEK must authenticate the snapshot or
/// the log, if the member has either, so that starting with a wrong KEK changes nothing. Before the
/// quarantined store is deleted, the snapshot and the log must prove to be authentic and complete.
public final class StoreOpener {
  private final NodeSettings settings;
  private final DataDirectory directory;
  private final Kek kek;
  private final Entropy entropy;

  public StoreOpener(NodeSettings settings, DataDirectory directory, Kek kek, Entropy entropy) {
    this.settings = settings;
    this.directory = directory;
    this.kek = kek;
    this.entropy = entropy;
  }

  /// Opens the store of a member that is about to run.
  ///
  /// @param onFailure told if the store turns out to be corrupt, or cannot be read or written
  /// @throws Fault `STORE_CORRUPTED` if the store must be rebuilt
  public LocalStore open(MemberIdentity member, LongSupplier nanoClock, Consumer<Fault> onFailure) {
    MemberFiles files = directory.filesOf(member);
    if (files.hasQuarantinedStore()) {
      // Delete the quarantined store before the rebuild, because the disk may not have room for two
      // stores.
      verifyRebuild(member);
      files.deleteQuarantinedStore();
    }
    try {
      return openFiles(
          member,
          new StoreSettings(
              StoreSizes.of(settings.limits().maxCacheBytes(), settings.diskSpace().flushBytes()),
              onFailure,
              nanoClock));
    } catch (Fault fault) {
      if (fault.sentinel() == KekError.KEK_MISMATCH && verifyKek(member)) {
        // The KEK is correct, so the store's wrapped key is damaged, or is left over from an
        // abandoned KEK replacement.
        throw new Fault(StoreError.STORE_CORRUPTED, fault.detail(), fault);
      }
      if (fault.sentinel() == StoreError.STORE_CORRUPTED) {
        // With a wrong KEK, this throws, so that the store is not quarantined.
        verifyKek(member);
      }
      throw fault;
    }
  }

  /// Opens the store of a member that is not running, without any repair.
  public LocalStore openStopped(MemberIdentity member) {
    return openFiles(member, StoreSettings.OFFLINE);
  }

  private LocalStore openFiles(MemberIdentity member, StoreSettings storeSettings) {
    StoreLocation location =
        new DiskLocation(
            new DiagnosingEngine(settings.engine()), directory.filesOf(member)::storeDirectory);
    return LocalStore.open(
        location, new StoreEncryption(member.clusterId(), kek, entropy), storeSettings);
  }

  /// Throws unless the snapshot and the log are authentic and complete.
  private void verifyRebuild(MemberIdentity member) {
    // The log verifies the snapshot before it uses the cipher, which takes its keys from there.
    AtomicReference<KeyRing> ring = new AtomicReference<>();
    Function<Path, AppliedEntry> verifyAndKeepRing =
        file -> {
          SnapshotFile snapshot = verifySnapshot(file).requireOf(member.clusterId());
          ring.set(snapshot.ring());
          return snapshot.lastApplied();
        };
    try (UnwrappedKeys keys = new UnwrappedKeys(kek, new Keystore(member.clusterId()))) {
      // An entry under a retired key is left for the rebuild to reject. An attacker who can plant
      // one could just as well delete the store.
      RaftCipher cipher =
          new RaftCipher(keys, () -> Optional.ofNullable(ring.get()), /* isRetired= */ _ -> false);
      directory.logOf(member).verifyRebuild(verifyAndKeepRing, cipher);
    }
  }

  private SnapshotFile verifySnapshot(Path snapshot) {
    return SnapshotFile.verify(snapshot, kek::unwrap).requireSupported();
  }

  /// Checks that the KEK authenticates the snapshot or the log, and could protect a new store.
  ///
  /// @return true if the KEK is proven correct. False if the member has neither a snapshot nor an
  ///   entry, so that the KEK may still be wrong
  /// @throws Fault `KEK_MISMATCH`
  @CanIgnoreReturnValue
  private boolean verifyKek(MemberIdentity member) {
    KeyGenerator.check(kek, entropy);
    try (UnwrappedKeys keys = new UnwrappedKeys(kek, new Keystore(member.clusterId()))) {
      return directory
          .logOf(member)
          .verifyStart(this::verifySnapshot, RaftCipher.of(keys, new State(OrderedBytes.EMPTY)));
    }
  }
}
