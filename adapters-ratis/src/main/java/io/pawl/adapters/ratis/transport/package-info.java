// SPDX-License-Identifier: Apache-2.0
/// The TLS, the limits and the threads of the connections between members.
@Internal
@NullMarked
package io.pawl.adapters.ratis.transport;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
