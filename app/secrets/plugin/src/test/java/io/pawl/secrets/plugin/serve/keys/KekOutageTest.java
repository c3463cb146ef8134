// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.keys;

import io.pawl.secrets.plugin.harness.PawlKeyService;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Runs the outage scenarios with a KEK in another Pawl's transit engine. */
@Tag("faults")
final class KekOutageTest extends KekOutageScenarios<PawlKeyService> {
  KekOutageTest(@TempDir Path directory) throws IOException {
    super(directory, new PawlKeyService(directory.resolve("service")));
  }
}
