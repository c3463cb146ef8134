// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.admin;

import io.pawl.app.cli.command.Console;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.client.VaultApiClient;
import io.pawl.secrets.plugin.cli.command.SecretStoreCommand;
import io.pawl.secrets.plugin.cli.command.ValueInput;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Reaches the endpoints that are used too rarely to have a command. */
@Command(
    description = {
      "Send a request to Vault's API, and print the response's data as JSON.",
      "The input of post is a JSON object."
    },
    footer = "pawl api get secret/metadata/app/db")
public final class ApiCommand extends SecretStoreCommand {
  private enum Verb {
    GET,
    LIST,
    POST,
    DELETE
  }

  @Parameters(index = "0", paramLabel = "get|list|post|delete", description = "Kind of request.")
  private Verb verb = Verb.GET;

  @Parameters(index = "1", paramLabel = "PATH", description = "Path, with or without /v1/.")
  private String target = "";

  @Mixin private final ValueInput input = new ValueInput();

  private record Reply(Map<?, ?> data) {
    @Override
    public String toString() {
      return Json.write(data);
    }
  }

  @Override
  protected void checkUsage() {
    rejectFieldAsName();
  }

  @Override
  protected Stream<Reply> run(PawlClient pawl, Console console) {
    VaultApiClient api = pawl.vaultApi().warningTo(console::warn);
    String path = target.replaceFirst("^/(v1/)?", "");
    Map<?, ?> data =
        switch (verb) {
          case GET ->
              api.read(path).orElseThrow(() -> usageError(path + " does not exist.")).fields();
          case LIST -> Map.of("keys", api.list(path));
          case POST -> api.write(path, body(console)).fields();
          case DELETE -> {
            api.delete(path);
            yield Map.of();
          }
        };
    return Stream.of(new Reply(data));
  }

  private Map<?, ?> body(Console console) {
    if (Json.read(input.readText(console)) instanceof Map<?, ?> object) {
      return object;
    }
    throw usageError("The input must be a JSON object.");
  }
}
