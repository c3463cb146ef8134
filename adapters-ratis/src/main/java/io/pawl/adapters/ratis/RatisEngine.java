// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import io.pawl.adapters.ratis.patches.reflection.RatisRelease;
import io.pawl.adapters.ratis.patches.runtime.LingeringThreadsPatch;
import io.pawl.adapters.ratis.patches.runtime.WallClockPatch;
import io.pawl.adapters.ratis.patches.runtime.WrongClassLoaderPatch;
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
import org.apache.ratis.util.ExitUtils;
import org.jspecify.annotations.Nullable;

/** Replicates a node's log with Apache Ratis. */
public final class RatisEngine implements LogEngine {
  static {
    WrongClassLoaderPatch.pin();
    disableExitByRatis();
  }

  @Override
  public void check() {
    RatisRelease.check();
    WallClockPatch.install();
    LingeringThreadsPatch.endPromptly();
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
    check();
    return RatisLog.start(settings, applier, cipher, halt);
  }

  /**
   * Stops Ratis from calling {@code System.exit}, which it does when it cannot bind its port and
   * when any thread dies, even one that it did not start. Such failures become ordinary exceptions.
   */
  private static void disableExitByRatis() {
    Thread.@Nullable UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
    ExitUtils.disableSystemExit();
    Thread.setDefaultUncaughtExceptionHandler(before);
  }
}
