// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.command;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.collect.ImmutableList;
import java.util.List;
import java.util.ServiceLoader;

/** Searches the class path for the {@link Plugin}, once. */
final class InstalledPlugin {
  static final Plugin INSTANCE = load();

  private InstalledPlugin() {}

  private static Plugin load() {
    List<Plugin> plugins = ImmutableList.copyOf(ServiceLoader.load(Plugin.class));
    checkState(
        plugins.size() <= 1, "Found the plug-ins %s. Remove all but one from lib/.", plugins);
    return plugins.isEmpty() ? new Plugin() {} : plugins.get(0);
  }
}
