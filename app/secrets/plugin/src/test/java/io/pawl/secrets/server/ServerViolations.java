// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server;

import io.pawl.adapters.ratis.OfflineLog;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.secrets.plugin.ArchitectureViolationsTest;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Violates three rules: it uses an adapter, commits to the store, and forms a package cycle. */
public final class StoreViolations {
  static final Class<?> CYCLE = ArchitectureViolationsTest.class;

  private StoreViolations() {}

  static Consumer<Map<Bytes, Optional<Bytes>>> committer(WriterRegistryStore store) {
    return store::commit;
  }

  static void commit(WriterRegistryStore store, Path log, ClusterId cluster) {
    if (new OfflineLog(log, cluster).canRebuildStore()) {
      store.commit(Map.of());
    }
  }
}
