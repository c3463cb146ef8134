// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.values;

import static io.pawl.domain.fault.CoreError.INPUT_MALFORMED;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.pawl.app.api.ValueApi;
import io.pawl.app.api.error.KvError;
import io.pawl.app.cli.command.ClusterCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.app.client.PawlClient;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    description = {
      "Run a command with values as environment variables, and return its exit code.",
      "Variables such as LD_PRELOAD would let anyone who can write a value run code, so only --env can set them."
    },
    footer = "pawl exec --env PGPASSWORD=secret/billing/db//password -- psql")
public final class ExecCommand extends ClusterCommand {
  /** The exit code that shells use for "command not found". */
  private static final int COMMAND_NOT_FOUND = 127;

  private static final CharMatcher VARIABLE_NAME_CHARS =
      CharMatcher.inRange('A', 'Z').or(CharMatcher.inRange('0', '9'));

  @Option(
      names = "--env",
      paramLabel = "VARIABLE=PATH[//FIELD]",
      description = "Set VARIABLE to a value, or to one field of a JSON object. Repeatable.")
  private List<String> variableArguments = new ArrayList<>();

  @Option(
      names = "--env-prefix",
      paramLabel = "VARIABLE_PREFIX=PREFIX",
      description =
          "Export all values under PREFIX. With APP_=secret/app/, both the value secret/app/db/password and the"
              + " password field of secret/app/db become APP_DB_PASSWORD. Never overrides an inherited"
              + " variable. Repeatable.")
  private List<String> prefixArguments = new ArrayList<>();

  @Option(
      names = "--env-fields",
      paramLabel = "PATH",
      description =
          "Export all fields of a secret under their own names. Fails if one would override an"
              + " inherited variable or is known to load code, unless --env sets it. Repeatable.")
  private List<String> secrets = new ArrayList<>();

  @Parameters(
      arity = "1..*",
      paramLabel = "COMMAND",
      description = "Command to run and its arguments. Put -- before it.")
  private List<String> command = List.of();

  @Override
  protected void checkUsage() {
    if (variableArguments.isEmpty() && prefixArguments.isEmpty() && secrets.isEmpty()) {
      throw usageError("Choose the variables with --env, --env-fields or --env-prefix.");
    }
  }

  /** Prints no result of its own, because standard output belongs to the child process. */
  @Override
  protected Stream<Exit> run(PawlClient pawl, Console console) {
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
    builder.environment().remove("PAWL_TOKEN");
    builder.environment().putAll(variables(pawl, builder.environment().keySet()));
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

  private Map<String, String> variables(PawlClient pawl, Set<String> inherited) {
    Map<String, String> valuesByVariable = assignments(variableArguments);
    Map<String, String> valuesByVariablePrefix = assignments(prefixArguments);
    valuesByVariable.keySet().forEach(VariableNames::checkValid);
    valuesByVariablePrefix.keySet().forEach(VariableNames::checkPrefix);
    Map<String, String> result = new HashMap<>();
    valuesByVariablePrefix.forEach((start, prefix) -> addAll(result, start, prefix, pawl));
    for (String path : secrets) {
      ValueReference secret = new ValueReference(path, "");
      Map<String, String> fields = secret.fieldsOf(pawl.get(path).orElseThrow(secret::noSuchValue));
      for (var field :
          Maps.filterKeys(fields, name -> !valuesByVariable.containsKey(name)).entrySet()) {
        VariableNames.checkField(field.getKey());
        add(result, field.getKey(), field.getValue());
      }
    }
    Set<String> overridden = Sets.intersection(result.keySet(), inherited);
    if (!overridden.isEmpty()) {
      throw INPUT_MALFORMED.fault(
          "The values would override the inherited variables %s. Unset them first.", overridden);
    }
    valuesByVariable.forEach((variable, source) -> add(result, variable, read(source, pawl)));
    return result;
  }

  /** Splits arguments at their first equals sign. picocli would also interpret quotes in a path. */
  private Map<String, String> assignments(List<String> arguments) {
    Map<String, String> pathsByName = new LinkedHashMap<>();
    for (String argument : arguments) {
      List<String> sides = Splitter.on('=').limit(2).splitToList(argument);
      if (sides.size() < 2 || pathsByName.put(sides.get(0), sides.get(1)) != null) {
        throw usageError("Specify %s once, followed by = and a path.".formatted(sides.get(0)));
      }
    }
    return pathsByName;
  }

  private static String read(String source, PawlClient pawl) {
    ValueReference reference = ValueReference.parse(source);
    PawlClient.Value value = pawl.get(reference.path()).orElseThrow(reference::noSuchValue);
    return text(source, reference.select(value));
  }

  private static void addAll(
      Map<String, String> variables, String start, String prefix, PawlClient pawl) {
    List<ValueApi.Version> values = pawl.list(prefix).toList();
    if (values.isEmpty()) {
      throw KvError.VALUE_UNKNOWN.fault("No values match prefix '%s'.", prefix);
    }
    for (ValueApi.Version value : values) {
      String variable = start + normalize(value.name().substring(prefix.lastIndexOf('/') + 1));
      Optional<PawlClient.Value> current = pawl.get(value.name());
      if (current.isPresent()) {
        add(variables, variable, text(value.name(), current.get().bytes()));
        Map<String, String> fields = current.get().fields();
        fields.forEach((field, text) -> add(variables, variable + "_" + normalize(field), text));
      }
    }
  }

  private static String normalize(String name) {
    return VARIABLE_NAME_CHARS.negate().replaceFrom(Ascii.toUpperCase(name), '_');
  }

  private static void add(Map<String, String> variables, String variable, String text) {
    // ProcessBuilder would reject this too, but with the secret in its message.
    if (text.indexOf('\0') >= 0) {
      throw INPUT_MALFORMED.fault("The variable %s would contain a NUL character.", variable);
    }
    // ProcessBuilder would silently replace the characters with question marks.
    if (!environmentCharset().newEncoder().canEncode(text)) {
      throw INPUT_MALFORMED.fault(
          "This locale cannot represent the value of %s. Set LC_ALL=C.UTF-8.", variable);
    }
    if (variables.put(variable, text) != null) {
      throw INPUT_MALFORMED.fault("More than one value maps to the variable %s.", variable);
    }
  }

  /** The encoding in which the JDK passes variables to a child process. */
  private static Charset environmentCharset() {
    return Runtime.version().feature() < 18
        ? Charset.defaultCharset()
        : Charset.forName(System.getProperty("sun.jnu.encoding"));
  }

  private static String text(String name, Bytes content) {
    return content
        .decodeUtf8()
        .orElseThrow(() -> INPUT_MALFORMED.fault("%s contains binary data.", name));
  }
}
