// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.keys;

import io.pawl.core.KekOutageScenarios;
import io.pawl.ports.kek.Kek;
import io.pawl.secrets.plugin.harness.PawlKeyService;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Runs the outage scenarios with a KEK in another Pawl's transit engine. */
@Tag("faults")
final class PawlTransitOutageTest extends KekOutageScenarios {
  private final PawlKeyService service;

  PawlTransitOutageTest(@TempDir Path directory) throws IOException {
    super(directory);
    service = new PawlKeyService(directory.resolve("service"));
  }

  @Override
  protected Kek openAs(String client) {
    return service.key("pawl", client).open();
  }

  @Override
  protected void admit(String client) throws IOException {
    service.admit(client);
  }

  @Override
  protected void lockOut(String client) throws IOException {
    service.lockOut(client);
  }

  @Override
  protected void stopService() {
    service.close();
  }
}
