// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/** What the store contract shares with the child processes that it starts. */
abstract class EngineFixture {

  /** The engine under test. */
  protected abstract Engine engine();

  static Bytes bytes(String text) {
    return Bytes.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  /** Returns all rows in scan order. */
  static Map<Bytes, Bytes> scanAll(WriterRegistryStore store) {
    Map<Bytes, Bytes> rows = new LinkedHashMap<>();
    store.scan(Bytes.EMPTY, (key, row) -> rows.put(key, row) == null);
    return rows;
  }
}
