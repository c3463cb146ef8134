// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import java.util.Map;
import java.util.Optional;

/// One line of `pawl backup export`. It has either the readable or the hexadecimal form of the key,
/// and likewise of the value. Each form determines the stored bytes exactly.
///
/// @param key present if the key is valid UTF-8
/// @param value present if the value is valid UTF-8: a JSON object for a record, and otherwise a
///   string
public record ExportedRow(
    String table,
    Optional<String> key,
    Optional<String> keyHex,
    Optional<Object> value,
    Optional<String> valueHex) {

  /// Converts a row of an application's table, as a backup stores it.
  public static ExportedRow ofStored(Bytes storedKey, Bytes row) {
    String table = ApplicationRows.tableOf(storedKey);
    Bytes key = storedKey.suffix(ApplicationRows.prefixOf(table).length());
    return of(table, key, ApplicationRows.valueOf(row));
  }

  static ExportedRow of(String table, Bytes key, Bytes value) {
    Optional<String> keyText = key.decodeUtf8();
    Optional<String> valueText = value.decodeUtf8();
    return new ExportedRow(
        table,
        keyText,
        keyText.isPresent() ? Optional.empty() : Optional.of(key.toHex()),
        valueText.map(ExportedRow::objectOrText),
        valueText.isPresent() ? Optional.empty() : Optional.of(value.toHex()));
  }

  /// Parses a JSON object, such as the record codec writes. It returns the text itself unless the
  /// object prints as exactly that text again, so that the export loses nothing.
  private static Object objectOrText(String text) {
    try {
      return text.startsWith("{")
              && Json.read(text) instanceof Map<?, ?> object
              && Json.write(object).equals(text)
          ? object
          : text;
    } catch (Fault notJson) {
      return text;
    }
  }

  /// The line of JSON, which a command prints like any other result. It contains plaintext, so it
  /// must never be logged.
  @Override
  public String toString() {
    return Json.writeLine(this);
  }
}
