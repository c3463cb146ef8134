// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import io.pawl.app.cli.RecoverCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.operator.SurveyedCluster;
import picocli.CommandLine.Command;

/** Adds what a recovery means for tokens, permissions and transit keys. */
@Command
final class SecretRecoverCommand extends RecoverCommand {
  @Override
  protected void warnAfterRecovery(SurveyedCluster cluster, boolean wasForced, Console console) {
    if (cluster.isApplication()) {
      return;
    }
    console.warn("Existing tokens remain valid. " + RestoreCommand.TRANSIT_WARNING);
    if (wasForced) {
      console.warn(
          "Revoked access may be back. Review `pawl token list` and `pawl access list`, and repeat any recent revocation or denial. Set --database to the new ID.");
    }
  }
}
