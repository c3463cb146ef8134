// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.visibility;

/// The users of Pawl's API. Each audience may also use the API of the audiences that are listed
/// before it.
public enum Audience {
  /// Applications that store their data in Pawl.
  APPLICATIONS,

  /// Authors of storage engines and KEK providers.
  ADAPTERS,

  /// Authors of tests for an application or an adapter.
  TESTS
}
