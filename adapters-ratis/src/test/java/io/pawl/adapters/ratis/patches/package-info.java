// SPDX-License-Identifier: Apache-2.0
@Internal
@NullMarked
package io.pawl.adapters.ratis.patches;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
