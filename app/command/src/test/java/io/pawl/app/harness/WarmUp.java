// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.harness;

import io.pawl.app.cli.Pawl;

/// Loads the classes of `pawl` for the startup cache, by running the demo.
final class WarmUp {
  private WarmUp() {}

  public static void main(String[] args) {
    Pawl.main(new String[] {"demo"});
  }
}
