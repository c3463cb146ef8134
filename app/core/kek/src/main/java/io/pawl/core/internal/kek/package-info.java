// SPDX-License-Identifier: Apache-2.0

/// Opens a key encryption key (KEK) in a file, a PKCS#11 token, a key service or AWS KMS, and
/// rejects one that other users could read. Start with [io.pawl.core.internal.kek.KekLocation].
@NullMarked
package io.pawl.core.internal.kek;

import org.jspecify.annotations.NullMarked;
