// SPDX-License-Identifier: Apache-2.0
/**
 * Access control: principals, permissions, rules and tokens. Start at {@link
 * io.pawl.domain.access.Policy}.
 */
@NullMarked
package io.pawl.domain.access;

import org.jspecify.annotations.NullMarked;
