// SPDX-License-Identifier: Apache-2.0
/// All reflective access to Ratis, which [RatisRelease] checks at startup.
@Internal
@NullMarked
package io.pawl.adapters.ratis.patches.reflection;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
