// SPDX-License-Identifier: Apache-2.0
/** The ordered map of bytes that holds the state, and how tables divide it. */
@Internal
@NullMarked
package io.pawl.domain.row;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
