// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.function.Executable;

/// The base class of [StoreContract], with the engine under test and helpers for all rules. A
/// [StoreProcess] instantiates the test class as this type, to obtain the same engine in a child
/// process.
abstract class EngineFixture {
  /// The engine under test.
  protected abstract Engine engine();

  /// How long a rule may take before it fails as a deadlock.
  protected Duration timeout() {
    return Duration.ofMinutes(5);
  }

  /// Runs a rule on another thread, because a deadlocked one may ignore interrupts.
  final void withTimeout(Executable rule) {
    assertTimeoutPreemptively(
        timeout(), rule, () -> HangReport.create("The engine may have deadlocked.").getMessage());
  }

  static Bytes bytes(String text) {
    return Bytes.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  /// Returns all rows in scan order.
  static Map<Bytes, Bytes> scanAll(WriterRegistryStore store) {
    Map<Bytes, Bytes> rows = new LinkedHashMap<>();
    store.scan(Bytes.EMPTY, (key, row) -> rows.put(key, row) == null);
    return rows;
  }
}
