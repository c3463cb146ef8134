// SPDX-License-Identifier: Apache-2.0

/** Named errors and their remedies. Start at {@link io.pawl.domain.fault.Sentinel}. */
@NullMarked
package io.pawl.domain.fault;

import org.jspecify.annotations.NullMarked;
