// SPDX-License-Identifier: Apache-2.0
/** Encryption of data that is too large for an envelope. Only this package uses Tink. */
@NullMarked
package io.pawl.app.crypto;

import org.jspecify.annotations.NullMarked;
