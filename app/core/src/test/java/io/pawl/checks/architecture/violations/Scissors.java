// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.architecture.violations;

/// One of three classes that form a cycle.
public interface Scissors {
  Paper beats();
}
