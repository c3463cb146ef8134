// SPDX-License-Identifier: Apache-2.0
/** Tests of the server log. */
@NullMarked
package io.pawl.app.logging;

import org.jspecify.annotations.NullMarked;
