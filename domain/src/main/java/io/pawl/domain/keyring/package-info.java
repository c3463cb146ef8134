// SPDX-License-Identifier: Apache-2.0
/**
 * The commands that change a cluster's key ring, and the table that stores it. Start at {@link
 * io.pawl.domain.keyring.KeyChange}.
 */
@NullMarked
package io.pawl.domain.keyring;

import org.jspecify.annotations.NullMarked;
