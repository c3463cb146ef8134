// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import io.pawl.adapters.ratis.OfflineLog;
import io.pawl.checks.architecture.Sources;
import io.pawl.core.internal.node.NodeViolations;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.seal.SecretAccess;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.registry.Writer;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// A part of the replica that depends outward, writes to the store, decorates it, and reveals a
/// key.
public interface CoreViolations {
  OfflineLog adapter();

  NodeViolations node();

  Writer otherApplication();

  /// Stands for any code outside the library.
  Sources outsider();

  default void commits(LocalStore store) {
    store.commit(Map.of());
  }

  default Consumer<Map<Bytes, Optional<Bytes>>> committer(WriterRegistryStore store) {
    return store::commit;
  }

  abstract class DecoratedStore implements WriterRegistryStore {}

  default byte[] revealsAKey(SecretBytes key) {
    return key.toArray(SecretAccess.granted());
  }
}
