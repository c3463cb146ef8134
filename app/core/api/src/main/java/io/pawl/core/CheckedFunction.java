// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

/// A function that may throw a checked exception, such as that of a transaction or of a codec.
///
/// @param <X> what the function throws. Java infers `RuntimeException` for a lambda that throws no
///   checked exception. For one that throws several, it infers their common supertype
@FunctionalInterface
public interface CheckedFunction<A, B, X extends Exception> {
  B apply(A input) throws X;
}
