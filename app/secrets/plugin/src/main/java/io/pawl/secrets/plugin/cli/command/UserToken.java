// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.command;

import com.google.common.base.Strings;
import io.pawl.app.cli.command.Console;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** Finds the token with which a command authenticates. */
public final class UserToken {
  private UserToken() {}

  /** Returns the token in {@code $PAWL_TOKEN}, or else the saved one, if it applies. */
  public static Optional<String> find(Console console, List<URI> members, boolean hasCertificate)
      throws IOException {
    return fromEnvironment().isPresent() || hasCertificate || console.home().isEmpty()
        ? fromEnvironment()
        : new SavedToken(console.home().get(), members).read();
  }

  /** There is deliberately no --token option: other users can see a process's arguments. */
  static Optional<String> fromEnvironment() {
    return Optional.ofNullable(Strings.emptyToNull(System.getenv("PAWL_TOKEN")));
  }
}
