// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import com.google.common.net.HostAndPort;
import io.pawl.adapters.ratis.RatisEngine;
import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.directory.Engines;
import io.pawl.core.internal.node.settings.Address;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.domain.registry.NodeName;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Opens the data directory of a node named n1, without starting that node. */
public final class DataDirectories {
  private DataDirectories() {}

  public static DataDirectory open(Path data) {
    NodeSettings settings =
        new NodeSettings(
            new NodeName("n1"),
            data,
            /* database= */ Optional.empty(),
            Engines.named("mvstore"),
            Address.of(HostAndPort.fromString("127.0.0.1:7001")),
            Address.of(HostAndPort.fromString("127.0.0.1:8001")),
            List.of(),
            /* tls= */ null,
            NodeSettings.Limits.DEFAULT,
            /* backups= */ null);
    return DataDirectory.open(settings, new RatisEngine(), stored -> {});
  }
}
