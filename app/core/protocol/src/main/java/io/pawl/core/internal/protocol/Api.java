// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol;

/// The JSON bodies that all resources of the HTTP API share. Field names are the record components
/// in snake case, so `epochsLeft` becomes `epochs_left`.
///
/// A response has strings instead of enums, because a newer server may add values.
public final class Api {

  private Api() {}

  /// The response to a write that returns nothing but its revision.
  public record WriteResponse(long revision) {}
}
