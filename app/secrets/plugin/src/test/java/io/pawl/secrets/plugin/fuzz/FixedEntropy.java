// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.fuzz;

import io.pawl.ports.system.Entropy;
import java.util.Random;

/** Every instance yields the same bytes, so that a finding can be reproduced. */
public final class FixedEntropy implements Entropy {
  private final Random random = new Random(1);

  @Override
  public void fill(byte[] bytes) {
    random.nextBytes(bytes);
  }
}
