// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import io.pawl.domain.visibility.Api;
import io.pawl.domain.visibility.Audience;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;

/// A 256-bit secret, such as an unwrapped DEK or a KEK. It is never printed or hashed, is compared
/// in constant time, and is zeroed when closed. Thread-safe.
///
/// A [SecretAccess] parameter is never read. It only marks the callers that handle raw bytes.
@Api(Audience.ADAPTERS)
public final class SecretBytes implements AutoCloseable {
  public static final int LENGTH = 32;

  private final byte[] bytes;
  private boolean closed;

  private SecretBytes(byte[] bytes) {
    this.bytes = bytes.clone();
  }

  /// Copies the array, which the caller must zero.
  public static SecretBytes copyOf(byte[] bytes, SecretAccess access) {
    checkArgument(
        bytes.length == LENGTH, "A key must be %s bytes long, not %s.", LENGTH, bytes.length);
    return new SecretBytes(bytes);
  }

  /// Generates a secret. The source must fill the array with random bytes and not retain it.
  public static SecretBytes filledBy(Consumer<byte[]> source) {
    byte[] random = new byte[LENGTH];
    try {
      source.accept(random);
      return new SecretBytes(random);
    } finally {
      Arrays.fill(random, (byte) 0);
    }
  }

  /// Returns a copy, which the caller must zero.
  ///
  /// @throws IllegalStateException if this is closed
  public synchronized byte[] toArray(SecretAccess access) {
    checkState(!closed, "The secret is closed.");
    return bytes.clone();
  }

  /// Like [#toArray], for a secret that another thread may close at any time.
  synchronized Optional<byte[]> toArrayUnlessClosed() {
    return closed ? Optional.empty() : Optional.of(bytes.clone());
  }

  /// Returns an independent copy, which the caller must close.
  public synchronized SecretBytes copy() {
    checkState(!closed, "The secret is closed.");
    return new SecretBytes(bytes);
  }

  /// Like [#copy], for a secret that another thread may close at any time.
  synchronized Optional<SecretBytes> copyUnlessClosed() {
    return closed ? Optional.empty() : Optional.of(new SecretBytes(bytes));
  }

  synchronized boolean isClosed() {
    return closed;
  }

  /// Compares in constant time.
  public boolean isSameAs(SecretBytes other) {
    return MessageDigest.isEqual(bytes, other.bytes);
  }

  @Override
  public synchronized void close() {
    closed = true;
    Arrays.fill(bytes, (byte) 0);
  }

  @Override
  public String toString() {
    return "SecretBytes";
  }
}
