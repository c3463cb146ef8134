// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.example;

import io.pawl.ports.WriterRegistryStore.Engine;
import io.pawl.ports.testkit.StoreContract;

final class SortedFileEngineTest extends StoreContract {

  @Override
  protected Engine engine() {
    return new SortedFileEngine();
  }
}
