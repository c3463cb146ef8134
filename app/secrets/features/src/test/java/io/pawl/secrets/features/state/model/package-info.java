// SPDX-License-Identifier: Apache-2.0

/**
 * An executable specification of the state machine, and the jqwik actions that test an
 * implementation against it. Start at {@link io.pawl.secrets.features.state.model.ModelRun}.
 *
 * <p>The model keeps plain maps and restates every rule and limit. It uses production types as data
 * only and must never call production logic, or a bug would appear on both sides and cancel out.
 */
@NullMarked
package io.pawl.secrets.features.state.model;

import org.jspecify.annotations.NullMarked;
