// SPDX-License-Identifier: Apache-2.0
/// Time, threads and randomness, which a simulation replaces.
@Internal
@NullMarked
package io.pawl.ports.system;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
