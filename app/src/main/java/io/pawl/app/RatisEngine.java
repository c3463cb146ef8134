// SPDX-License-Identifier: Apache-2.0
package io.pawl.app;

import io.pawl.adapters.ratis.OfflineLog;
import io.pawl.adapters.ratis.RatisLog;
import io.pawl.adapters.ratis.RatisSettings;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.ports.log.Applier;
import io.pawl.ports.log.LogCipher;
import io.pawl.ports.log.LogEngine;
import io.pawl.ports.log.LogFiles;
import io.pawl.ports.log.RunningLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** Plugs Ratis into a node. */
final class RatisEngine implements LogEngine {
  @Override
  public void check() {
    RatisLog.checkRatis();
  }

  @Override
  public LogFiles files(Path directory, ClusterId cluster) {
    return new OfflineLog(directory, cluster);
  }

  @Override
  public Optional<OfflineLog> findIn(Path directory) throws IOException {
    return OfflineLog.findIn(directory);
  }

  @Override
  public RunningLog start(
      Settings settings, Applier applier, LogCipher cipher, Consumer<Fault> halt) {
    RatisSettings ratis =
        new RatisSettings(
            settings.self(),
            settings.bind(),
            settings.bootstrap(),
            settings.files().directory(),
            settings.files().cluster(),
            settings.snapshotEvery(),
            settings.notReadyReason(),
            settings.tls(),
            settings.admission());
    return RatisLog.start(ratis, applier, cipher, halt, settings.clock());
  }
}
