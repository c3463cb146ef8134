// SPDX-License-Identifier: Apache-2.0
/**
 * The replicated state, and every decision about it. Start at {@link io.pawl.domain.Command}, then
 * {@link io.pawl.domain.StateMachine} and {@link io.pawl.domain.State}.
 */
@NullMarked
package io.pawl.domain;

import org.jspecify.annotations.NullMarked;
