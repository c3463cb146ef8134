// SPDX-License-Identifier: Apache-2.0
/// The `pawl` command. Start at [io.pawl.app.cli.Pawl].
@NullMarked
package io.pawl.app;

import org.jspecify.annotations.NullMarked;
