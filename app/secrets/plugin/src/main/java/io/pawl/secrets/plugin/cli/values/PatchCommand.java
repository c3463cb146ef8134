// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.values;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pawl.app.cli.command.Console;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.Fault;
import io.pawl.secrets.api.Condition;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.client.WriteResult;
import io.pawl.secrets.plugin.cli.command.EmptyInput;
import io.pawl.secrets.plugin.cli.command.SecretCliError;
import io.pawl.secrets.plugin.cli.command.ValueInput;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Uses a compare-and-swap on the revision, because KV version 1 has no {@code PATCH} route. */
@Command(
    description = {
      "Change or remove some fields of a secret atomically, and keep the others.",
      "Needs permission to read and write it. Fails if someone else changes it at the same time."
    },
    footer = "pawl patch secret/app/db password=@password --remove old_password")
public final class PatchCommand extends ValueCommands.WriteCommand {
  @Parameters(index = "1..*", paramLabel = "FIELD=VALUE", description = ValueCommands.FIELD_HELP)
  private List<String> fields = new ArrayList<>();

  @Option(names = "--remove", paramLabel = "FIELD", description = "A field to remove. Repeatable.")
  private List<String> removed = new ArrayList<>();

  @Mixin private final EmptyInput empty = new EmptyInput();

  @Override
  WriteResult change(PawlClient pawl, Condition condition, Console console) {
    Map<String, String> changed = parseArgument(() -> ValueInput.fields(fields, empty, console));
    if ((changed.isEmpty() && removed.isEmpty())
        || removed.stream().anyMatch(changed::containsKey)) {
      throw usageError("Specify either FIELD=VALUE or --remove FIELD for each field to change.");
    }
    PawlClient.Value current =
        pawl.get(path).orElseThrow(new ValueReference(path, "")::noSuchValue);
    Condition unchanged = new Condition(current.revision());
    if (!condition.equals(Condition.NONE) && !condition.equals(unchanged)) {
      return new WriteResult.Conflict("%s is at version %s.".formatted(path, current.version()));
    }
    Map<Object, @Nullable Object> object =
        new LinkedHashMap<>(current.jsonObject().orElseThrow(this::notAnObject));
    for (String field : removed) {
      if (!object.keySet().remove(field)) {
        // What follows a mistaken "=" is probably a secret.
        throw SecretCliError.FIELD_UNKNOWN.fault(
            "%s has no field %s, so nothing changed.", path, field.replaceFirst("(?s)=.*", "=..."));
      }
    }
    object.putAll(changed);
    return pawl.put(path, Json.write(object).getBytes(UTF_8), current.mediaType(), unchanged);
  }

  private Fault notAnObject() {
    return SecretCliError.FIELD_UNKNOWN.fault(
        "%s is not a JSON object. Replace it with `pawl put`.", path);
  }
}
