// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.login;

import io.pawl.app.cli.command.Console;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.cli.command.SavedToken;
import io.pawl.secrets.plugin.cli.command.SecretStoreCommand;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** Revokes the saved token, but never {@code $PAWL_TOKEN}, which an application may share. */
@Command(
    description = "Revoke the token that `pawl login` saved, and delete it.",
    footer = "pawl logout")
public final class LogoutCommand extends SecretStoreCommand {

  private record LoggedOut(boolean revoked) {
    @Override
    public String toString() {
      return revoked
          ? "Logged out. The token is revoked."
          : "Logged out. The token was no longer valid.";
    }
  }

  @Override
  protected boolean usesToken() {
    return false;
  }

  @Override
  protected Stream<LoggedOut> run(PawlClient anonymous, Console console) throws IOException {
    SavedToken saved = savedToken(console);
    String token =
        saved
            .read()
            .orElseThrow(
                () ->
                    usageError(
                        "No token is saved for this address. Use the same --addr as for `pawl login`."));
    Optional<Sentinel> refusal = revoke(token);
    saved.delete(token);
    if (refusal.equals(Optional.of(RequestError.NOT_PERMITTED))) {
      throw RequestError.NOT_PERMITTED.fault(
          "The token was deleted here, but may not revoke itself. Ask an operator to revoke it.");
    }
    return Stream.of(new LoggedOut(refusal.isEmpty()));
  }

  /** Revokes a token. Returns a permanent refusal, and throws if a retry could succeed. */
  private Optional<Sentinel> revoke(String token) {
    try (PawlClient pawl = connect(Optional.of(token))) {
      pawl.vaultApi().write("auth/token/revoke-self", Map.of());
      return Optional.empty();
    } catch (Fault e) {
      if (e.sentinel() == RequestError.NOT_PERMITTED || e.sentinel() == AccessError.TOKEN_UNKNOWN) {
        return Optional.of(e.sentinel());
      }
      throw new Fault(
          e.sentinel(), "The token is still saved, and may still be valid. " + e.detail(), e);
    }
  }
}
