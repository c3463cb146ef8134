// SPDX-License-Identifier: Apache-2.0

/**
 * Authenticated encryption and key wrapping. A {@link io.pawl.domain.seal.Sealer} never reuses a
 * nonce, because its only way to obtain nonces for an existing key is a committed registration.
 *
 * <p>Read in this order:
 *
 * <ol>
 *   <li>{@link io.pawl.domain.seal.Receipts} creates one {@link io.pawl.domain.seal.NonceSequence}
 *       for each committed registration.
 *   <li>{@link io.pawl.domain.seal.Keystore} holds the unwrapped keys.
 *   <li>{@link io.pawl.domain.seal.Sealer} and {@link io.pawl.domain.seal.Opener} turn a plaintext
 *       into an {@link io.pawl.domain.seal.Envelope} and back.
 * </ol>
 *
 * <p>{@link io.pawl.domain.seal.XaesGcm} implements the cipher, and {@link
 * io.pawl.domain.seal.KeyWrap} wraps the keys themselves.
 */
@Internal
@NullMarked
package io.pawl.domain.seal;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
