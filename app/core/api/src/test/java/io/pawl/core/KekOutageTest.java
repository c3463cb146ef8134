// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import io.pawl.domain.fault.KekError;
import io.pawl.ports.kek.Kek;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/// Runs the outage scenarios with a key service in memory.
@Tag("faults")
final class KekOutageTest extends KekOutageScenarios {
  private final Set<String> admitted = ConcurrentHashMap.newKeySet();

  KekOutageTest(@TempDir Path directory) {
    super(directory);
  }

  @Override
  protected Kek openAs(String client) {
    FaultyKek kek = new FaultyKek();
    kek.beforeUnwrap =
        () -> {
          if (!admitted.contains(client)) {
            throw KekError.KEK_UNAVAILABLE.fault("The key service has refused %s.", client);
          }
        };
    return kek;
  }

  @Override
  protected void admit(String client) {
    admitted.add(client);
  }

  @Override
  protected void lockOut(String client) {
    admitted.remove(client);
  }
}
