// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.harness;

import io.pawl.app.cli.Pawl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ServiceLoader;

/**
 * Loads the classes of {@code pawl} for the startup cache, by running the demo. A plug-in's tests
 * can provide an implementation, which loads the plug-in's classes too.
 */
public interface WarmUp {
  void run(Path directory) throws IOException;

  static void main(String[] args) throws IOException {
    for (WarmUp plugin : ServiceLoader.load(WarmUp.class)) {
      plugin.run(Files.createDirectories(Path.of(args[0])));
    }
    Pawl.main(new String[] {"demo"});
  }
}
