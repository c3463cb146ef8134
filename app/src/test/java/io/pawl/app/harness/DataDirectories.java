// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.harness;

import io.pawl.adapters.ratis.RatisEngine;
import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.directory.Engines;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.domain.log.ClusterVersion;
import java.nio.file.Path;

/** Opens the data directory of a node named n1, without starting that node. */
public final class DataDirectories {
  private DataDirectories() {}

  public static DataDirectory open(Path data) {
    NodeSettings settings =
        io.pawl.app.Release.node()
            .name("n1")
            .data(data)
            .store(Engines.named("mvstore"))
            .listen("127.0.0.1:7001", "127.0.0.1:8001")
            .peers()
            .settings();
    return DataDirectory.open(settings, new RatisEngine(), ClusterVersion.MINIMUM);
  }
}
