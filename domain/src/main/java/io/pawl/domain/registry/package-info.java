// SPDX-License-Identifier: Apache-2.0
/**
 * The core's own slice: the writer registry and the key ring. Start at {@link
 * io.pawl.domain.registry.Register}.
 */
@NullMarked
package io.pawl.domain.registry;

import org.jspecify.annotations.NullMarked;
