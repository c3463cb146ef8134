// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.command;

/**
 * A top-level command, such as {@code rotate} in {@code pawl rotate}.
 *
 * @param heading the section of {@code pawl --help} that lists it
 */
public record Subcommand(String heading, String name, Class<? extends PawlCommand> type) {}
