// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import java.util.List;

/// The command line on which the demo runs an operator's commands.
@FunctionalInterface
public interface Shell {
  /// Runs `pawl`, and returns its standard output. Throws if the command fails.
  String run(List<String> arguments);
}
