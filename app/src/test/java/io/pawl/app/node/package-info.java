// SPDX-License-Identifier: Apache-2.0
/** Tests node startup, recovery checks and the data directory. */
@NullMarked
package io.pawl.app.node;

import org.jspecify.annotations.NullMarked;
