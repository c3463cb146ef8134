// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.planted;

/// Is no leak itself, but passes two on to its subclass.
abstract class HiddenBase implements Internals.InheritedSupertype {
  protected abstract Internals.InInheritedMethod inherited();
}
