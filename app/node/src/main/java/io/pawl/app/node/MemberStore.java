// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.node.lifecycle.MemberIdentity;
import io.pawl.app.replica.keys.KeyGenerator;
import io.pawl.app.replica.keys.RaftCipher;
import io.pawl.app.replica.keys.UnwrappedKeys;
import io.pawl.app.replica.snapshot.SnapshotFile;
import io.pawl.app.replica.store.EncryptedStore;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.row.OrderedBytes;
import io.pawl.domain.seal.Keystore;
import io.pawl.ports.kek.KekError;
import io.pawl.ports.store.StoreError;

/**
 * Opens the store of a member that is about to run. A store that does not open is discarded only
 * once the KEK has decrypted what it would be rebuilt from, so a wrong KEK changes nothing.
 */
record MemberStore(NodeResources node, MemberIdentity member) {

  /**
   * Opens the store.
   *
   * @throws Fault {@code STORE_CORRUPTED} if the store must be rebuilt
   */
  EncryptedStore open() {
    try {
      return node.openStore(member);
    } catch (Fault fault) {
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
   * Checks that the KEK decrypts the snapshot or the log, and could protect a new store.
   *
   * @return false if the member has neither, so that the KEK may still be wrong
   * @throws Fault {@code KEK_MISMATCH}
   */
  @CanIgnoreReturnValue
  private boolean requireKekUnlessEmpty() {
    KeyGenerator.check(node.kek(), node.entropy());
    try (UnwrappedKeys keys = new UnwrappedKeys(node.kek(), new Keystore(member.clusterId()))) {
      return node.directory()
          .logOf(member)
          .verifyStart(
              file ->
                  SnapshotFile.verify(file, node.kek()::unwrap).requireSupportedBy(node.catalog()),
              RaftCipher.of(node.catalog(), keys, node.catalog().state(OrderedBytes.EMPTY)));
    }
  }
}
