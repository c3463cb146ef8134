// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node;

import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.peers.RowCount;
import java.util.function.Consumer;

/** A running member's store, its row limit, and the task that erases its old keys. */
record MemberStorage(LocalStore store, StoreErasure erasure, long maxRows) {

  /**
   * Opens the store, which the caller must close.
   *
   * @param onFailure told if the store is corrupt or lost. It must not block
   */
  static MemberStorage open(NodeResources node, MemberIdentity member, Consumer<Fault> onFailure) {
    LocalStore store = new MemberStore(node, member).open(onFailure);
    return new MemberStorage(
        store,
        new StoreErasure(node, member, store, onFailure),
        node.settings().limits().maxRows());
  }

  RowCount rows() {
    return new RowCount(
        store.dataRows(), Math.min(store.rowLimit(), maxRows), store.overheadRows());
  }
}
