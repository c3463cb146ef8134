// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.api.error.ClusterError;
import io.pawl.app.node.lifecycle.MemberIdentity;
import io.pawl.app.repair.Damage;
import io.pawl.app.replica.EncryptedEngine;
import io.pawl.app.replica.EncryptedStore;
import io.pawl.app.replica.KeyGenerator;
import io.pawl.app.replica.RaftCipher;
import io.pawl.app.replica.SnapshotFile;
import io.pawl.app.replica.UnwrappedKeys;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.log.LogPosition;
import io.pawl.domain.row.OrderedBytes;
import io.pawl.domain.seal.Keystore;
import io.pawl.ports.LogFiles;
import io.pawl.ports.WriterRegistryStore;
import io.pawl.ports.error.KekError;
import io.pawl.ports.error.LogError;
import io.pawl.ports.error.StoreError;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the store of a member that is about to run. A store that does not open is discarded only
 * once the KEK has decrypted what it would be rebuilt from, so a wrong KEK changes nothing.
 */
record MemberStore(NodeResources node, MemberIdentity member) {
  private static final Logger LOG = LoggerFactory.getLogger(MemberStore.class);

  /**
   * Opens the store, which is empty if it has just replaced an unencrypted one.
   *
   * @throws Fault {@code STORE_CORRUPTED} if the store must be rebuilt
   */
  EncryptedStore open() {
    try {
      return node.openStore(member);
    } catch (Fault fault) {
      if (fault.sentinel() == StoreError.STORE_UNSUPPORTED) {
        return convert(fault);
      }
      if (fault.sentinel() == KekError.KEK_MISMATCH && requireKekUnlessEmpty()) {
        // The store's key is damaged, or is from a KEK replacement that was abandoned.
        throw new Fault(StoreError.STORE_CORRUPTED, fault.detail(), fault);
      }
      if (fault.sentinel() == StoreError.STORE_CORRUPTED) {
        requireKekUnlessEmpty();
      }
      throw fault;
    }
  }

  /**
   * Sets a store of Pawl 1.1 aside, to be deleted like a corrupt one. Its rows are not copied,
   * because nothing shows that they are complete.
   */
  private EncryptedStore convert(Fault unsupported) {
    long applied = unencryptedPosition().orElseThrow(() -> unsupported).index();
    LogFiles log = node.directory().logOf(member);
    try {
      requireKekUnlessEmpty();
      log.markSynced(applied == 0 ? -1 : applied); // An empty store reports index 0.
      if (!log.summarize().isIntact()) {
        throw LogError.LOG_DAMAGED.fault(
            "The store has entry %s, but the log in %s is damaged.", applied, log.directory());
      }
    } catch (Fault fault) {
      // Damage is fatal only for a sole member. A member with peers recovers by rejoining.
      throw Damage.isDamage(fault) && log.summarize().members().size() <= 1
          ? new Fault(ClusterError.STORE_NOT_CONVERTIBLE, fault.detail(), fault)
          : fault;
    }
    LOG.info("Encrypting the store, by rebuilding it from the snapshot and the log.");
    node.directory().filesOf(member).quarantineStore(node.engine());
    return node.openStore(member);
  }

  /** Returns the applied position if the store is readable, and from Pawl 1.1 or earlier. */
  private Optional<LogPosition> unencryptedPosition() {
    Path directory = node.directory().filesOf(member).storeDirectory(node.engine());
    try (WriterRegistryStore raw = node.engine().open(directory)) {
      return EncryptedEngine.appliedIfUnencrypted(raw);
    } catch (Fault fault) {
      if (Damage.isDamage(fault) || fault.sentinel() == StoreError.STORE_UNSUPPORTED) {
        return Optional.empty();
      }
      throw fault;
    }
  }

  /**
   * Checks that a recovery drops no write that an unencrypted store has. Only Pawl 1.1 can read it.
   *
   * @param recovered the last index that the snapshot and the log have yielded
   */
  void requireNotAheadOf(long recovered) {
    long applied = unencryptedPosition().map(LogPosition::index).orElse(0L);
    if (applied > recovered) {
      throw ClusterError.STORE_NOT_CONVERTIBLE.fault(
          "The store has entry %s, but the other files end at entry %s.", applied, recovered);
    }
  }

  /**
   * Checks that the KEK decrypts the snapshot or the log, and could protect a new store.
   *
   * @return false if the member has neither, so that the KEK may still be wrong
   * @throws Fault {@code KEK_MISMATCH}
   */
  @CanIgnoreReturnValue
  private boolean requireKekUnlessEmpty() {
    KeyGenerator.check(node.kek(), node.environment().entropy());
    try (UnwrappedKeys keys = new UnwrappedKeys(node.kek(), new Keystore(member.clusterId()))) {
      return node.directory()
          .logOf(member)
          .verifyStart(
              file -> SnapshotFile.verify(file, node.kek()::unwrap),
              RaftCipher.of(node.catalog(), keys, node.catalog().state(OrderedBytes.EMPTY)));
    }
  }
}
