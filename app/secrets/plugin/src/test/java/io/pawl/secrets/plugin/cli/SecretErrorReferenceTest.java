// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import io.pawl.app.cli.ErrorReferenceTest;
import io.pawl.domain.fault.Sentinel;
import io.pawl.secrets.api.Problems;
import io.pawl.secrets.plugin.cli.command.SecretCliError;
import java.util.stream.Stream;

/** Checks the secret store's errors, and that the plug-in keeps the exit codes of the core's. */
final class SecretErrorReferenceTest extends ErrorReferenceTest {
  @Override
  protected Stream<String> pages() {
    return Stream.concat(super.pages(), Stream.of("docs/secrets/reference/errors.md"));
  }

  @Override
  protected Stream<Sentinel> errors() {
    return Stream.concat(super.errors(), Problems.SENTINELS.with(SecretCliError.values()).stream())
        .distinct();
  }
}
