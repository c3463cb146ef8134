// SPDX-License-Identifier: Apache-2.0
/// The framework shared by all commands. Start with [io.pawl.app.cli.command.PawlCommand].
@NullMarked
package io.pawl.app.cli.command;

import org.jspecify.annotations.NullMarked;
