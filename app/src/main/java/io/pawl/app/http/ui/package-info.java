// SPDX-License-Identifier: Apache-2.0
/** Serves the web console, whose files are the resources of this package. */
@NullMarked
package io.pawl.app.http.ui;

import org.jspecify.annotations.NullMarked;
