// SPDX-License-Identifier: Apache-2.0
/**
 * The values that identify a writer and its epochs, and that describe a registration and its
 * outcome. The registry that decides registrations is in {@code io.pawl.domain.registry}.
 */
@Internal
@NullMarked
package io.pawl.domain.writer;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
