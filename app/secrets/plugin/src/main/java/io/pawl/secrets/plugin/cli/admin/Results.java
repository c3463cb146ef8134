// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.admin;

import io.pawl.app.cli.command.TextTable;
import io.pawl.core.internal.protocol.json.Json;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** What the commands print. */
final class Results {
  private Results() {}

  record Changed(String outcome, String path) {
    @Override
    public String toString() {
      return outcome + ": " + path;
    }
  }

  record Names(List<String> names) {
    @Override
    public String toString() {
      return String.join("\n", names);
    }
  }

  /** A single string, which is printed on its own for scripts. */
  record Text(String value) {
    /** Control characters other than tabs and line breaks, which could hide text on a terminal. */
    private static final Pattern UNSAFE = Pattern.compile("(?!\\t|\\r?\\n)\\p{Cc}");

    @Override
    public String toString() {
      return UNSAFE.matcher(value.stripTrailing()).replaceAll(" ");
    }
  }

  record Description(Map<?, ?> data) {
    @Override
    public String toString() {
      return TextTable.format(
          "FIELD, VALUE",
          List.copyOf(data.keySet()),
          field ->
              List.of(
                  field,
                  data.get(field) instanceof String text ? text : Json.write(data.get(field))));
    }
  }
}
