// SPDX-License-Identifier: Apache-2.0
/// Patches to Ratis' connections to other members.
@Internal
@NullMarked
package io.pawl.adapters.ratis.patches.transport;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
