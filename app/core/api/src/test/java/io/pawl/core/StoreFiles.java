// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import io.pawl.core.internal.node.directory.Engines;
import io.pawl.core.internal.replica.store.EncryptedEngine;
import io.pawl.domain.commit.CommitSlice;
import io.pawl.domain.key.ClusterId;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.SystemEntropy;
import java.io.IOException;
import java.nio.file.Path;

/** Opens the store of a stopped member. */
final class StoreFiles {
  private StoreFiles() {}

  /** Opens it without authentication, as someone without the KEK can. */
  static WriterRegistryStore openRaw(TestNode node) throws IOException {
    return Engines.named(node.config.engine).open(directoryOf(node));
  }

  /** Opens it with the KEK, so that rows are decrypted and changes are authentic. */
  static WriterRegistryStore open(TestNode node, ClusterId cluster) throws IOException {
    return new EncryptedEngine(
            Engines.named(node.config.engine),
            CommitSlice.CATALOG,
            cluster,
            node.config.kek(),
            new SystemEntropy())
        .open(directoryOf(node));
  }

  static Path directoryOf(TestNode node) throws IOException {
    return node.memberDirectory().resolve("store-" + node.config.engine);
  }
}
