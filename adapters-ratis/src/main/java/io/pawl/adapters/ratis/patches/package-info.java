// SPDX-License-Identifier: Apache-2.0
/** The patches to Ratis. */
@Internal
@NullMarked
package io.pawl.adapters.ratis.patches;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
