// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.keys;

import io.pawl.core.internal.kek.KekLocation;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.testkit.Deadline;
import io.pawl.ports.testkit.KekContract;
import io.pawl.secrets.plugin.harness.PawlKeyService;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs the KEK contract against Pawl's own transit engine. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PawlTransitKekTest implements KekContract {
  private final PawlKeyService service;

  PawlTransitKekTest(@TempDir Path directory) throws IOException {
    service = new PawlKeyService(directory);
    service.admit("test");
  }

  @AfterAll
  void stop() {
    service.close();
  }

  @Override
  public Kek open() {
    return openKey("pawl");
  }

  @Override
  public Kek openAnother() {
    return openKey("another");
  }

  /** On a busy machine, this JVM can pause for longer than the default timeout. */
  private Kek openKey(String name) {
    return ((KekLocation.InService) service.key(name, "test")).open(Deadline.TIMEOUT);
  }
}
