// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import io.pawl.ports.store.WriterRegistryStore;
import java.nio.file.Path;

/// Without an injected defect, the store behind [BrokenStores] passes every rule.
final class FileStoreTest extends BrokenStores.EngineUnderTest {
  @Override
  public WriterRegistryStore open(Path directory) {
    return FileStore.open(directory);
  }
}
