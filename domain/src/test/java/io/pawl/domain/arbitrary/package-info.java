// SPDX-License-Identifier: Apache-2.0

/// Generators of domain objects for property-based tests.
@NullMarked
package io.pawl.domain.arbitrary;

import org.jspecify.annotations.NullMarked;
