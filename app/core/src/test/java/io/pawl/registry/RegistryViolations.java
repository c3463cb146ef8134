// SPDX-License-Identifier: Apache-2.0
package io.pawl.registry;

import io.pawl.adapters.ratis.RatisEngine;
import io.pawl.core.Database;

/// Breaks the rules for the registry's application.
interface RegistryViolations {
  Database library();

  RatisEngine adapter();
}
