// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import io.pawl.app.api.error.KvError;
import io.pawl.app.cli.command.CliError;
import io.pawl.app.client.PawlClient;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;

/**
 * An argument of the form {@code NAME} or {@code NAME#FIELD}.
 *
 * @param field empty for the whole value
 */
record ValueReference(String name, String field) {
  static ValueReference parse(String argument) {
    int separator = argument.lastIndexOf('#');
    return separator < 0
        ? new ValueReference(argument, "")
        : new ValueReference(argument.substring(0, separator), argument.substring(separator + 1));
  }

  /** Returns the part of the value that this refers to. */
  Bytes select(PawlClient.Value value) {
    return field.isEmpty()
        ? value.bytes()
        : Bytes.utf8(value.field(field).orElseThrow(this::noSuchField));
  }

  Fault noSuchValue() {
    return KvError.VALUE_UNKNOWN.fault(name + " does not exist.");
  }

  private Fault noSuchField() {
    return CliError.FIELD_UNKNOWN.fault(
        "%s#%s does not exist: the value is not a JSON object with that field.", name, field);
  }
}
