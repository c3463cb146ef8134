// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import com.google.common.base.Ascii;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Makes text from a disk safe to print. An attacker may have chosen that text, and must not be
/// able to control a terminal, forge a line of output or reverse the text around it.
final class Printable {
  private static final int MAX_LENGTH = 1000;

  /// Control and format characters, line separators, and unpaired surrogates.
  private static final Pattern UNSAFE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]");

  private Printable() {}

  /// Shortens the text of an object if necessary, and writes each unsafe character as `\x{HEX}`.
  static String of(Object untrusted) {
    return UNSAFE
        .matcher(Ascii.truncate(untrusted.toString(), MAX_LENGTH, "..."))
        .replaceAll(it -> Matcher.quoteReplacement("\\x{%x}".formatted(it.group().codePointAt(0))));
  }

  static String relativePath(Path root, Path file) {
    return of(root.relativize(file));
  }
}
