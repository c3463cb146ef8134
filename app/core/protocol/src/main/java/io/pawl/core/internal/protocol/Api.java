// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol;

/// The JSON body that the resources of the HTTP API share. The others are in [KeyApi], [MemberApi]
/// and [OperatorApi].
///
/// In all of them, field names are the record components in snake case, so `epochsLeft` becomes
/// `epochs_left`. A response has strings instead of enums, because a newer server may add values.
public final class Api {
  private Api() {}

  /// The response to a write that returns nothing but its revision.
  public record WriteResponse(long revision) {}
}
