// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.values;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.error.KvError;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.cli.command.SecretCliError;
import java.util.Map;

/**
 * An argument of the form {@code PATH} or {@code PATH//FIELD}. No path contains the separator, so
 * none needs escaping.
 *
 * @param field empty for the whole value
 */
public record ValueReference(String path, String field) {
  private static final String SEPARATOR = "//";

  public static ValueReference parse(String argument) {
    int separator = argument.indexOf(SEPARATOR);
    // An empty field is left in the path, which makes that invalid.
    return separator < 0 || argument.length() == separator + SEPARATOR.length()
        ? new ValueReference(argument, "")
        : new ValueReference(
            argument.substring(0, separator), argument.substring(separator + SEPARATOR.length()));
  }

  /** Returns the part of the value that this refers to. */
  public Bytes select(PawlClient.Value value) {
    return field.isEmpty()
        ? value.bytes()
        : Bytes.utf8(value.field(field).orElseThrow(this::noSuchField));
  }

  /** Returns all fields of the value, which must have some. */
  Map<String, String> fieldsOf(PawlClient.Value value) {
    Map<String, String> fields = value.fields();
    if (fields.isEmpty()) {
      throw SecretCliError.FIELD_UNKNOWN.fault("%s is not a JSON object with fields.", path);
    }
    return fields;
  }

  Fault noSuchValue() {
    return KvError.VALUE_UNKNOWN.fault(
        "%s does not exist.%s If it was deleted and still has its history, `pawl undo` restores it.",
        path, path.contains("#") ? " To select a field, write PATH//FIELD." : "");
  }

  private Fault noSuchField() {
    return SecretCliError.FIELD_UNKNOWN.fault(
        "%s is not a JSON object with the field %s.", path, field);
  }
}
