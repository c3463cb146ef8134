// SPDX-License-Identifier: Apache-2.0
/// Marks which of Pawl's public types are API, and for whom.
@Internal
@NullMarked
package io.pawl.domain.visibility;

import org.jspecify.annotations.NullMarked;
