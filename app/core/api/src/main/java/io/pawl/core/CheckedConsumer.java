// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

/// Like a [CheckedFunction], without a result.
@FunctionalInterface
public interface CheckedConsumer<A, X extends Exception> {
  void accept(A input) throws X;
}
