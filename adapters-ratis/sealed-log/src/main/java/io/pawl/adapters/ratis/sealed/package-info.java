// SPDX-License-Identifier: Apache-2.0
/**
 * Encryption at rest for any Ratis application. Start with {@link
 * io.pawl.adapters.ratis.sealed.SealedLog}.
 */
@NullMarked
package io.pawl.adapters.ratis.sealed;

import org.jspecify.annotations.NullMarked;
