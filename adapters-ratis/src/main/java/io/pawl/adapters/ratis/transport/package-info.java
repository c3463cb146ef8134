// SPDX-License-Identifier: Apache-2.0
/// Secures, limits and renews the connections between members.
@Internal
@NullMarked
package io.pawl.adapters.ratis.transport;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
