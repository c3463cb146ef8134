// SPDX-License-Identifier: Apache-2.0
/** Decides what is too slow, without reading a clock or depending on Ratis. */
@Internal
@NullMarked
package io.pawl.adapters.ratis.timing;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
