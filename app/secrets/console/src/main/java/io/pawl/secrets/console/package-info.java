// SPDX-License-Identifier: Apache-2.0
/** Serves the web console, whose files are the resources of this package. */
@NullMarked
package io.pawl.secrets.console;

import org.jspecify.annotations.NullMarked;
