// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.cluster.OperationContext;

/// What a call that manages keys or members does in each attempt. It starts after a read barrier,
/// and must follow the rules of [OperationContext].
@FunctionalInterface
public interface Operation<T> {
  T run(Replica replica, OperationContext context);
}
