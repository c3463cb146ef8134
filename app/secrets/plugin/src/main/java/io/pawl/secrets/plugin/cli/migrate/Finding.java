// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.migrate;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;

/**
 * What an import found or did at one path. It never contains a secret's data.
 *
 * @param detail a sentence, or empty if the status says everything
 */
public record Finding(Status status, String path, String detail) {
  /** How Pawl compares with Vault. The outcomes of a comparison are in order of severity. */
  public enum Status {
    IDENTICAL,
    COPIED,
    /** Absent or incomplete in Pawl. Copying it would overwrite nothing. */
    MISSING,
    /** Copying it would overwrite something in Pawl. */
    DIFFERENT,
    /** Present only in Pawl. */
    EXTRA,
    /** Deliberately not copied. */
    SKIPPED,
    FAILED
  }

  /** Sanitizes the path, so that the Vault user who chose it cannot control the terminal. */
  @Override
  public String toString() {
    String line = "%-9s  %s  %s".formatted(Ascii.toLowerCase(status.name()), path, detail);
    return CharMatcher.javaIsoControl().replaceFrom(line, ' ').strip();
  }
}
