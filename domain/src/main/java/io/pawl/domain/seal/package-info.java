// SPDX-License-Identifier: Apache-2.0

/// Authenticated encryption and key wrapping. A [io.pawl.domain.seal.Sealer] never reuses a nonce,
/// because its only way to obtain nonces is a committed registration.
///
/// Read in this order:
///
/// 1. [io.pawl.domain.seal.Receipts] creates one [io.pawl.domain.seal.NonceSequence] for each
///    committed registration.
/// 2. [io.pawl.domain.seal.Keystore] holds the unwrapped keys.
/// 3. [io.pawl.domain.seal.Sealer] and [io.pawl.domain.seal.Opener] turn a plaintext into an
///    [io.pawl.domain.seal.Envelope] and back.
///
/// [io.pawl.domain.seal.XaesGcm] implements the cipher, and [io.pawl.domain.seal.KeyWrap] wraps the
/// keys themselves.
@Internal
@NullMarked
package io.pawl.domain.seal;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
