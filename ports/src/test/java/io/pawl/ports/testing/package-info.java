// SPDX-License-Identifier: Apache-2.0
/** Detects tests that hang, and reports why. Shared with the other modules in the test jar. */
@NullMarked
package io.pawl.ports.testing;

import org.jspecify.annotations.NullMarked;
