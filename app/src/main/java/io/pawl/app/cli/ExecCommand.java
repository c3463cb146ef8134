// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import io.pawl.app.cli.command.Console;
import io.pawl.app.client.Api;
import io.pawl.app.client.PawlClient;
import io.pawl.app.json.Json;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    description = {
      "Run a command with values as environment variables, and return its exit code.",
      "With the prefix app/billing/, the value app/billing/db/password becomes DB_PASSWORD. So does"
          + " the password field of a JSON object stored as app/billing/db."
    },
    footer = "pawl exec app/billing/ -- java -jar billing.jar")
final class ExecCommand extends ClusterCommand {
  /** The exit code that shells use for "command not found". */
  private static final int COMMAND_NOT_FOUND = 127;

  private static final CharMatcher VARIABLE_NAME_CHARS =
      CharMatcher.inRange('A', 'Z').or(CharMatcher.inRange('0', '9'));

  @Parameters(
      index = "0",
      paramLabel = "PREFIX",
      description = "Export the values whose names start with PREFIX.")
  private String prefix = "";

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "COMMAND",
      description = "Command to run and its arguments. Put -- before it.")
  private List<String> command = List.of();

  /** Prints no result of its own, because standard output belongs to the child process. */
  @Override
  protected Stream<Exit> run(PawlClient pawl, Console console) {
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
    builder.environment().remove("PAWL_TOKEN");
    builder.environment().putAll(variables(pawl));
    Process process;
    try {
      process = builder.start();
    } catch (IOException e) {
      console.warn("Cannot run '%s': not found or not executable.".formatted(command.get(0)));
      return Stream.of(new Exit(COMMAND_NOT_FOUND));
    }
    // If this process is terminated, terminate the child too and wait for it to exit.
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> {
                  process.destroy();
                  process.onExit().join();
                },
                "pawl-exec-stop"));
    return Stream.of(new Exit(process.onExit().join().exitValue()));
  }

  private Map<String, String> variables(PawlClient pawl) {
    Map<String, String> result = new HashMap<>();
    int nameStart = prefix.lastIndexOf('/') + 1;
    for (Api.Version value : pawl.list(prefix).toList()) {
      pawl.get(value.name())
          .map(current -> text(value.name(), current.bytes()))
          .ifPresent(
              text -> {
                String name = value.name().substring(nameStart);
                addVariable(result, name, text);
                fields(text)
                    .forEach(
                        (field, fieldValue) -> addVariable(result, name + "/" + field, fieldValue));
              });
    }
    if (result.isEmpty()) {
      throw new Fault(Sentinel.VALUE_UNKNOWN, "No values match prefix '%s'.".formatted(prefix));
    }
    return result;
  }

  private static void addVariable(Map<String, String> variables, String name, String text) {
    String variable = VARIABLE_NAME_CHARS.negate().replaceFrom(Ascii.toUpperCase(name), '_');
    if (variables.put(variable, text) != null) {
      throw new Fault(
          Sentinel.INPUT_MALFORMED,
          "More than one value maps to the variable %s.".formatted(variable));
    }
  }

  /**
   * Returns the fields of a JSON object, which is how Vault clients store secrets, or an empty map
   * for any other content.
   */
  private static Map<String, String> fields(String text) {
    Map<String, String> result = new HashMap<>();
    try {
      if (text.startsWith("{") && Json.read(text) instanceof Map<?, ?> secret) {
        secret.forEach(
            (name, field) ->
                result.put(
                    String.valueOf(name),
                    field instanceof String string ? string : Json.write(field)));
      }
    } catch (Fault notJson) {
      // Not JSON after all, so there are no fields to export.
    }
    return result;
  }

  private static String text(String name, Bytes value) {
    return value
        .decodeUtf8()
        .filter(text -> text.indexOf('\0') < 0)
        .orElseThrow(
            () ->
                new Fault(
                    Sentinel.INPUT_MALFORMED,
                    "%s contains binary data and cannot be an environment variable."
                        .formatted(name)));
  }
}
