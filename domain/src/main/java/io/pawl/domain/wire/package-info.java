// SPDX-License-Identifier: Apache-2.0

/// Strict binary encoding and decoding. Start at [io.pawl.domain.wire.Decoded].
@Internal
@NullMarked
package io.pawl.domain.wire;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
