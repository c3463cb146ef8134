// SPDX-License-Identifier: Apache-2.0
/**
 * {@link io.pawl.adapters.ratis.sealed.SealedLog} encrypts the log of any Ratis application, and
 * {@link io.pawl.adapters.ratis.sealed.StoredLog} reads a Ratis log from disk.
 */
@NullMarked
package io.pawl.adapters.ratis.sealed;

import org.jspecify.annotations.NullMarked;
