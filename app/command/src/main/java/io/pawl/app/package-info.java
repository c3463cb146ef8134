// SPDX-License-Identifier: Apache-2.0
/** The {@code pawl} command. Start at {@link io.pawl.app.cli.Pawl}. */
@NullMarked
package io.pawl.app;

import org.jspecify.annotations.NullMarked;
