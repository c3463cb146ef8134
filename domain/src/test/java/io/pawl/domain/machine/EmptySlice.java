// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

/** A slice without commands, for tests that override one of its hooks. */
public class EmptySlice implements Slice {
  @Override
  public void declare(Schema schema) {}
}
