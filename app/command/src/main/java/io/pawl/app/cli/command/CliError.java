// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.command;

import io.pawl.domain.fault.Kind;
import io.pawl.domain.fault.Sentinel;

/// The errors of the command line itself, which no node reports.
public enum CliError implements Sentinel {
  OUTPUT_FAILED(
      Kind.ENVIRONMENT,
      "The command's output could not be written completely.",
      "Free up disk space or redirect the output. If the command has changed anything, that"
          + " change remains in effect, so check `pawl keys list` before you retry a rotation."),
  CLUSTER_UNREACHABLE(
      Kind.ENVIRONMENT,
      "No member could report the cluster's state.",
      "Check the address and the network. Then start the members that are down, and read their logs."),
  NONCE_REPEATED(
      Kind.CORRUPT,
      "Different ciphertexts have the same key and nonce. Their salts kept the keystreams"
          + " apart, so they reveal no plaintext.",
      "Find out whether disks were rolled back, which also undoes writes,"
          + " or a process was cloned with its memory. If neither happened, report a bug."
          + " Restart every member, and run `pawl rekey`. Copies of the old logs keep the repeated nonces."),
  KEYSTREAM_REPEATED(
      Kind.CORRUPT,
      "Different ciphertexts have the same key, nonce and salt, so each reveals the"
          + " other's plaintext, and they allow forgery.",
      "Report a bug, and treat the data under that key as exposed. Restart every"
          + " member, run `pawl rekey`, and replace any secrets in that data.");

  private final Definition definition;

  CliError(Kind kind, String description, String remedy) {
    this.definition = new Definition(kind, description, remedy);
  }

  @Override
  public Definition definition() {
    return definition;
  }
}
