// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import io.pawl.app.cli.command.ClusterCommand;
import io.pawl.app.client.PawlClient;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Base class for commands that concern the values of one KV mount. */
abstract class MountCommand extends ClusterCommand {
  @Option(
      names = "--mount",
      paramLabel = "PATH",
      description = "KV mount of the values. Default: secret/.")
  @Nullable String mount;

  @Override
  protected final PawlClient view(PawlClient pawl) {
    return mount == null ? pawl : pawl.inMount(mount);
  }
}
