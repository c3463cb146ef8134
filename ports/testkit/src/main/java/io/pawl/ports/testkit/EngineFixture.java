// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import java.nio.charset.StandardCharsets;

/** What the store contract shares with the child processes that it starts. */
abstract class EngineFixture {

  /** The engine under test. */
  protected abstract Engine engine();

  static Bytes bytes(String text) {
    return Bytes.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
  }
}
