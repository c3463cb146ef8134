// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.harness;

import io.pawl.core.internal.kek.KekLocation;
import java.io.IOException;

/**
 * A service that holds the keys {@code pawl} and {@code another}, and can refuse any one client.
 */
public interface TestKeyService extends AutoCloseable {
  /** Returns a key that the client can use while it is admitted. */
  KekLocation key(String name, String client);

  void admit(String client) throws IOException;

  void lockOut(String client) throws IOException;

  @Override
  void close();
}
