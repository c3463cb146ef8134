// SPDX-License-Identifier: Apache-2.0

/** Strict binary encoding and decoding. Start at {@link io.pawl.domain.wire.Decoded}. */
@NullMarked
package io.pawl.domain.wire;

import org.jspecify.annotations.NullMarked;
