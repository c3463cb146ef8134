// SPDX-License-Identifier: Apache-2.0
/** Checks that the guides quote their example programs verbatim. */
@NullMarked
package io.pawl.app.sealed;

import org.jspecify.annotations.NullMarked;
