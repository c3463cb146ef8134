// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.command;

import java.util.stream.IntStream;
import picocli.CommandLine.Option;

/**
 * The {@code --allow-empty} option. Empty input usually comes from a command that has failed, so by
 * default it must not replace a secret.
 */
public final class EmptyInput {
  @Option(
      names = "--allow-empty",
      description = "Accept a value or a field that is empty, or has only line breaks.")
  private boolean isAllowed;

  /** Line breaks alone count as empty, because {@code echo "$UNSET"} prints one. */
  static boolean isEmpty(byte[] value) {
    return IntStream.range(0, value.length).allMatch(i -> value[i] == '\n' || value[i] == '\r');
  }

  /** Fails with {@code INPUT_EMPTY} unless the option was passed. */
  public void requireAllowed(String problem) {
    if (!isAllowed) {
      throw SecretCliError.INPUT_EMPTY.fault("%s, so nothing was stored.", problem);
    }
  }
}
