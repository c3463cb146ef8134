// SPDX-License-Identifier: Apache-2.0
package example.sqlite;

import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.testkit.StoreContract;

final class SqliteEngineTest extends StoreContract {
  @Override
  protected WriterRegistryStore.Engine engine() {
    return new SqliteEngine();
  }
}
