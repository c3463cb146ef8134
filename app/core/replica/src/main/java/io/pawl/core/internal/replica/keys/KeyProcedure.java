// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import io.pawl.core.internal.replica.cluster.OperationContext;

/// A change to the keys that takes several requests. Its caller begins it, and then takes steps
/// until it is [done][Rekey.Stage#DONE]. Each request may go to a different member, and must follow
/// a read barrier.
public sealed interface KeyProcedure permits Rekey, KekReplacer {
  /// Begins the procedure. Changes nothing unless every member is ready for it. A refusal with
  /// `MEMBERS_NOT_READY` may pass by itself, so the caller retries it.
  Rekey.Progress begin(OperationContext context);

  /// Takes the next step. Repeating a step is harmless.
  ///
  /// @param since the revision that [#begin] returned. The step trusts it, as it trusts the
  ///   operator
  Rekey.Progress step(long since, OperationContext context);
}
