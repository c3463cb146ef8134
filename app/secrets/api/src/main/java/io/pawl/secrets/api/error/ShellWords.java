// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.api.error;

/** Formats the arguments of a command that a message tells its reader to run. */
public final class ShellWords {
  private ShellWords() {}

  /** Quotes a word for a POSIX shell, unless all of its characters are safe. */
  public static String quote(String word) {
    return word.matches("[\\w./:,=@-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
