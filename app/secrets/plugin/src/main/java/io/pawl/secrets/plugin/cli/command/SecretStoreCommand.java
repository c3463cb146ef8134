// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.command;

import static java.util.stream.Collectors.joining;

import io.pawl.app.cli.command.ConnectingCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.secrets.api.error.ShellWords;
import io.pawl.secrets.client.ClientSettings;
import io.pawl.secrets.client.PawlClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Base class for commands that use the secret store's own routes. */
public abstract class SecretStoreCommand extends ConnectingCommand {

  /**
   * Like {@link PawlCommand#run}, but with a client that stays open until the returned stream is
   * closed.
   */
  protected abstract Stream<? extends Record> run(PawlClient pawl, Console console)
      throws IOException;

  @Override
  protected final Stream<? extends Record> run(Console console) throws IOException {
    checkUsage();
    PawlClient pawl = connect(usesToken() ? token(console) : Optional.empty());
    try {
      return run(pawl, console).onClose(pawl::close);
    } catch (IOException | RuntimeException e) {
      pawl.close();
      throw e;
    }
  }

  /** Formats a command for a POSIX shell, with the connection options that this one was given. */
  protected final String commandLine(List<String> arguments) {
    return Stream.concat(arguments.stream(), connectionArguments().stream())
        .map(ShellWords::quote)
        .collect(joining(" ", "pawl ", ""));
  }

  /** Creates a client for the cluster, which the caller must close. */
  protected final PawlClient connect(Optional<String> token) {
    ClientSettings settings = ClientSettings.of(connection());
    return PawlClient.connect(parseArgument(() -> token.map(settings::withToken).orElse(settings)));
  }

  /** Whether a credential has been configured that takes precedence over the saved token. */
  protected final boolean hasExplicitCredential() {
    return UserToken.fromEnvironment().isPresent() || hasCertificate();
  }

  protected final SavedToken savedToken(Console console) {
    Path home =
        console.home().orElseThrow(() -> usageError("Set HOME to the directory for saved tokens."));
    return new SavedToken(home, connection().members());
  }
}
