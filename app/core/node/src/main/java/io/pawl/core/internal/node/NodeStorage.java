// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node;

import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.node.repair.DiagnosingEngine;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.replica.keys.KeyGenerator;
import io.pawl.core.internal.replica.keys.UnwrappedKeys;
import io.pawl.core.internal.replica.store.EncryptedEngine;
import io.pawl.core.internal.replica.store.EncryptedStore;
import io.pawl.domain.machine.Catalog;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.system.Entropy;
import java.util.function.LongSupplier;

/** The resources needed to work on a node's files without starting it. */
record NodeStorage(
    Catalog catalog,
    NodeSettings settings,
    DataDirectory directory,
    Kek kek,
    Entropy entropy,
    LongSupplier unixMillis) {

  /** Opens a member's store, whose rows are encrypted. */
  EncryptedStore openStore(MemberIdentity member) {
    return engineOf(member).open(directory.filesOf(member).storeDirectory());
  }

  EncryptedEngine engineOf(MemberIdentity member) {
    return new EncryptedEngine(
        new DiagnosingEngine(settings.engine()), catalog, member.clusterId(), kek, entropy);
  }

  KeyGenerator keyGenerator(UnwrappedKeys keys) {
    return new KeyGenerator(settings.name(), keys, entropy, unixMillis);
  }
}
