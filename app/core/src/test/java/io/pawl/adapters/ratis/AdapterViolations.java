// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import io.pawl.core.internal.replica.Replica;

/// An adapter that knows the replica, reaches around the entry point of the patches, and reads a
/// field that no startup check has resolved.
interface AdapterViolations {
  Replica replica();

  RatisField patch();

  static Object stateOf(Object division) throws ReflectiveOperationException {
    return division.getClass().getDeclaredField("state").get(division);
  }
}
