// SPDX-License-Identifier: Apache-2.0

/**
 * Loads the key encryption key (KEK) from a file or a PKCS#11 token, and rejects one that other
 * users could read. Start with {@link io.pawl.app.kek.KekSource}.
 */
@NullMarked
package io.pawl.app.kek;

import org.jspecify.annotations.NullMarked;
