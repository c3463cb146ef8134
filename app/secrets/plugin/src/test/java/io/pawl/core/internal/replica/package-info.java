// SPDX-License-Identifier: Apache-2.0
/** Tests of how a member applies the log. */
@NullMarked
package io.pawl.core.internal.replica;

import org.jspecify.annotations.NullMarked;
