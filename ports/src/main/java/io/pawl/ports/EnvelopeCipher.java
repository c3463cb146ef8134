// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports;

/** Encrypts and decrypts the entries of a replicated log. Thread-safe. */
public interface EnvelopeCipher {

  /** Returns the number of bytes that {@link #seal} adds to a plaintext. */
  int overhead();

  /**
   * Encrypts a plaintext into an envelope that is bound to {@code context}. Never blocks, because
   * that would stall every append to the log.
   */
  byte[] seal(byte[] plaintext, byte[] context);

  /**
   * Decrypts an envelope. May block while its key is fetched.
   *
   * @throws io.pawl.domain.fault.Fault {@code INTEGRITY} if the envelope or the context fails
   *     authentication, an {@code ENVELOPE_*} sentinel if the bytes are not an envelope, or another
   *     sentinel if the key is unavailable
   */
  byte[] open(byte[] envelope, byte[] context);
}
