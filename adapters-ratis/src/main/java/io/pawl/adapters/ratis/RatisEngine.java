// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import io.pawl.adapters.ratis.patches.RatisPatches;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.ports.log.Applier;
import io.pawl.ports.log.LogCipher;
import io.pawl.ports.log.LogEngine;
import io.pawl.ports.log.LogFiles;
import io.pawl.ports.log.LogSettings;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.log.Snapshots;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/// Replicates a node's log with Apache Ratis.
public final class RatisEngine implements LogEngine {
  static {
    // This must precede any other use of Ratis, including that by an offline log.
    RatisPatches.prepareJvm();
  }

  @Override
  public void check() {
    RatisPatches.checkAndPatchJvm();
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
      LogSettings settings,
      Applier applier,
      Snapshots snapshots,
      LogCipher cipher,
      Consumer<Fault> halt) {
    check();
    return RatisLog.start(settings, applier, snapshots, cipher, halt);
  }
}
