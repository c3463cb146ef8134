// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.command;

import io.pawl.domain.fault.Kind;
import io.pawl.domain.fault.Sentinel;

/** The errors of the secret store's commands, which no node reports. */
public enum SecretCliError implements Sentinel {
  FILE_EXISTS(
      Kind.CONFLICT,
      "The output file already exists.",
      "Choose another name, or delete the file first."),
  INPUT_EMPTY(
      Kind.INVALID,
      "The input for a secret is empty.",
      "Check the command or the file that provides it. To store it anyway, pass --allow-empty."),
  PROMPT_FAILED(
      Kind.INVALID,
      "The secret could not be read from the terminal.",
      "Pass the secret in a file or through a pipe."),
  IMPORT_INTERRUPTED(
      Kind.ENVIRONMENT,
      "The import stopped, because Vault or Pawl could not serve a request.",
      "Check that both are reachable and that Vault is unsealed. Then run `pawl import vault`"
          + " again, which resumes where it stopped."),
  NOT_IN_BACKUP(
      Kind.NOT_FOUND,
      "The backup has no such mount, value or version.",
      "List the backup's contents with `pawl backup list`, or try another backup."),
  FIELD_UNKNOWN(
      Kind.NOT_FOUND,
      "The value has no such field.",
      "Print the whole value with `pawl get PATH`.");

  private final Definition definition;

  SecretCliError(Kind kind, String description, String remedy) {
    this.definition = new Definition(kind, description, remedy);
  }

  @Override
  public Definition definition() {
    return definition;
  }
}
