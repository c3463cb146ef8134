// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.values;

import static io.pawl.domain.fault.CoreError.INPUT_MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import com.google.common.collect.TreeMultimap;
import io.pawl.app.cli.command.Console;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.ValueApi;
import io.pawl.secrets.api.error.KvError;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.cli.command.SecretStoreCommand;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * A JVM cannot replace itself with another program. So this writes a script to a pipe and exits,
 * and the launcher, {@code bin/pawl}, evaluates it (ADR 0099).
 */
@Command(
    description = {
      "Run a command with values as environment variables, and return its exit code.",
      "The command replaces this process, so it receives signals directly.",
      "With --env-fields and --env-prefix, you must trust whoever can write the values: they choose the names, and Pawl refuses only well-known ones that load code, such as LD_PRELOAD."
    },
    footer = "pawl exec --env PGPASSWORD=secret/billing/db//password -- psql")
public final class ExecCommand extends SecretStoreCommand {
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

  /** Prints no result of its own, because standard output belongs to the command. */
  @Override
  protected Stream<Record> run(PawlClient pawl, Console console) throws IOException {
    Path pipe =
        console
            .launcherPipe()
            .orElseThrow(
                () -> usageError("Run this through bin/pawl, with exec as its first argument."));
    StringBuilder script = new StringBuilder("unset PAWL_TOKEN\n");
    variables(pawl)
        .forEach(
            (name, value) -> script.append("export %s=%s\n".formatted(name, quote(value, UTF_8))));
    Charset argumentCharset = Charset.forName(System.getProperty("sun.jnu.encoding"));
    script.append("exec --");
    command.forEach(word -> script.append(' ').append(quote(word, argumentCharset)));
    Files.writeString(pipe, script, StandardOpenOption.WRITE);
    return Stream.empty();
  }

  /** Escapes every byte, so that neither the text nor the locale affects how bash parses it. */
  private static String quote(String text, Charset charset) {
    return "$'" + HexFormat.of().withPrefix("\\x").formatHex(text.getBytes(charset)) + "'";
  }

  private Map<String, String> variables(PawlClient pawl) {
    Map<String, String> valuesByVariable = assignments(variableArguments);
    Map<String, String> valuesByVariablePrefix = assignments(prefixArguments);
    valuesByVariablePrefix.keySet().forEach(VariableNames::checkPrefix);
    Map<String, String> result = new HashMap<>();
    valuesByVariablePrefix.forEach((start, prefix) -> addAll(result, start, prefix, pawl));
    for (String path : secrets) {
      ValueReference secret = new ValueReference(path, "");
      Map<String, String> fields = secret.fieldsOf(pawl.get(path).orElseThrow(secret::noSuchValue));
      Maps.filterKeys(fields, name -> !valuesByVariable.containsKey(name))
          .forEach((name, text) -> add(result, name, text));
    }
    result.keySet().removeAll(valuesByVariable.keySet());
    checkNames(result.keySet(), valuesByVariable.keySet());
    valuesByVariable.forEach((variable, source) -> add(result, variable, read(source, pawl)));
    return result;
  }

  /** Reports all refused names at once. */
  private static void checkNames(Set<String> chosenByWriter, Set<String> chosenByCaller) {
    SetMultimap<String, String> namesByProblem = TreeMultimap.create();
    for (String name : Sets.union(chosenByWriter, chosenByCaller)) {
      if (!VariableNames.isAssignable(name)) {
        namesByProblem.put("The names %s are invalid, or reserved by bash. Rename them.", name);
      } else if (chosenByWriter.contains(name) && VariableNames.isDangerous(name)) {
        namesByProblem.put(
            "%s can load code or redirect Pawl. If you trust the secret's writers, set each with --env NAME=PATH//FIELD.",
            name);
      } else if (chosenByWriter.contains(name) && System.getenv(name) != null) {
        namesByProblem.put(
            "The values would override the inherited variables %s. Unset them, or set each with --env.",
            name);
      }
    }
    if (!namesByProblem.isEmpty()) {
      StringJoiner problems = new StringJoiner(" ");
      namesByProblem.asMap().forEach((problem, names) -> problems.add(problem.formatted(names)));
      throw new Fault(INPUT_MALFORMED, problems.toString());
    }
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
    Dotenv.checkValue(variable, text);
    if (variables.put(variable, text) != null) {
      throw INPUT_MALFORMED.fault("More than one value maps to the variable %s.", variable);
    }
  }

  private static String text(String name, Bytes content) {
    return content
        .decodeUtf8()
        .orElseThrow(() -> INPUT_MALFORMED.fault("%s contains binary data.", name));
  }
}
