// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.runtime;

import org.apache.ratis.util.ExitUtils;
import org.jspecify.annotations.Nullable;

/// Keeps Ratis from exiting the application's JVM. Ratis calls `System.exit` when it cannot bind
/// its port, and when any thread dies of an exception, even one that it did not start.
public final class SystemExitPatch {
  private SystemExitPatch() {}

  /// Turns such failures into ordinary exceptions.
  public static void install() {
    // The first use of ExitUtils replaces the JVM's default handler, so save and restore it.
    Thread.@Nullable UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
    ExitUtils.disableSystemExit();
    Thread.setDefaultUncaughtExceptionHandler(before);
  }
}
