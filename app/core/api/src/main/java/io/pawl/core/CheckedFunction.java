// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import org.jspecify.annotations.Nullable;

/// A function that may throw a checked exception, such as that of a transaction or of a codec.
///
/// @param <X> what the function throws. Java infers `RuntimeException` for a lambda that throws no
///   checked exception. For one that throws several, it infers their common supertype
@FunctionalInterface
public interface CheckedFunction<A, B extends @Nullable Object, X extends Exception> {
  B apply(A input) throws X;
}
