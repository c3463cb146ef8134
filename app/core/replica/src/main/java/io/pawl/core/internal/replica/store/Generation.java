// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.KeyRing;
import io.pawl.ports.store.WriterRegistryStore;
import java.util.function.IntConsumer;

/// One copy of a store, in the files of one engine: a [StoreHeader], and the pages that are
/// encrypted under the header's key. [Generations] decides which copy is the current one.
final class Generation {
  private final StoreHeader header;
  private final WriterRegistryStore engine;
  private final PageStore pages;

  Generation(StoreHeader header, WriterRegistryStore engine, PageStore pages) {
    this.header = header;
    this.engine = engine;
    this.pages = pages;
  }

  PageStore pages() {
    return pages;
  }

  /// Whether this was the key ring when the generation was created.
  boolean beganWith(KeyRing ring) {
    return header.beganWith(ring);
  }

  /// Rereads the files, and authenticates the header and every page.
  ///
  /// @param pace see [LocalStore#scrub]
  void scrub(IntConsumer pace) {
    engine.verifyFiles(pace);
    if (!StoreHeader.readFrom(engine).equals(header)) {
      throw StoreError.STORE_CORRUPTED.fault("The store's header has changed on disk.");
    }
    pages.scrub(pace);
  }
}
