// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.harness;

import io.pawl.app.harness.WarmUp;
import java.io.IOException;
import java.nio.file.Path;

/** Loads the classes of a running secret store, which the demo does not use. */
public final class SecretStoreWarmUp implements WarmUp {
  @Override
  public void run(Path directory) throws IOException {
    try (TestCluster cluster = new TestCluster(directory, TestCluster.Kind.AUDITED, "mvstore")) {
      var unused = cluster.member(0).put("name", "content");
    }
  }
}
