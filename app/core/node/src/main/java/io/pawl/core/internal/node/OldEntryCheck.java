// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node;

import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.replica.keys.RaftCipher;
import io.pawl.core.internal.replica.keys.UnwrappedKeys;
import io.pawl.core.internal.replica.snapshot.SnapshotFile;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Upgrade;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.util.List;
import java.util.Optional;

/**
 * Refuses a log that still contains the upgrade to the minimum cluster version (ADR 0109). This
 * release cannot apply the entries before it, which a rebuild of the store or a new member could
 * need. Once that entry has been purged, the snapshot is recent enough too.
 */
record OldEntryCheck(NodeResources node, MemberIdentity member) {

  /**
   * Changes no file, unless the snapshot is unreadable and the keys must come from the store.
   *
   * @throws Fault {@code CLUSTER_TOO_OLD} or {@code KEK_UNAVAILABLE}
   */
  void run() {
    if (node.directory().version().get().isAfter(ClusterVersion.MINIMUM)) {
      return; // This release has written the version, and so has checked the log before.
    }
    try (UnwrappedKeys keys = new UnwrappedKeys(node.kek(), new Keystore(member.clusterId()))) {
      Optional<KeyRing> ring = ring();
      RaftCipher cipher = new RaftCipher(node.catalog(), keys, () -> ring, id -> false);
      node.directory().logOf(member).forEachEntry(cipher, this::requireNoUpgradeToMinimum);
    } catch (Fault fault) {
      // Starting the member meets any other problem again, and may be able to repair it.
      if (fault.sentinel().isAnyOf(CoreError.CLUSTER_TOO_OLD, KekError.KEK_UNAVAILABLE)) {
        throw fault;
      }
    }
  }

  /** Empty if there is no snapshot. The log then starts with the entry that adds the first keys. */
  private Optional<KeyRing> ring() {
    try {
      return node.directory()
          .logOf(member)
          .latestSnapshot()
          .map(
              file ->
                  SnapshotFile.verify(file, node.kek()::unwrap)
                      .requireOf(member.clusterId())
                      .ring());
    } catch (Fault unreadable) {
      // Opening a store that does not exist would create it, perhaps under a wrong KEK.
      if (unreadable.sentinel() == KekError.KEK_UNAVAILABLE
          || !node.directory().filesOf(member).hasStore()) {
        throw unreadable;
      }
      try (WriterRegistryStore store = node.storage().openStore(member)) {
        return KeyTable.ring(node.catalog().state(store));
      }
    }
  }

  private void requireNoUpgradeToMinimum(Bytes entry) {
    for (Proposal proposal : node.catalog().decodeEntry(entry).orElse(older -> List.of())) {
      if (proposal.command() instanceof Upgrade upgrade
          && upgrade.target().equals(ClusterVersion.MINIMUM)) {
        throw CoreError.CLUSTER_TOO_OLD.fault(
            "The log in %s has entries from before cluster version %s.",
            node.settings().data(), ClusterVersion.MINIMUM);
      }
    }
  }
}
