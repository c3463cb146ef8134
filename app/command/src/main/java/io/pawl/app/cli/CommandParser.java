// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Strings;
import io.pawl.app.cli.Subcommands.Subcommand;
import io.pawl.core.internal.kek.KekLocation;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/// Sets up picocli to parse the arguments of `pawl`, and words the errors that it finds in them.
///
/// The URI of a key encryption key (KEK) may hold a secret, such as a PIN. picocli's messages quote
/// the arguments, so this class removes the values of options from them.
final class CommandParser {
  private CommandParser() {}

  /// Returns a parser for the subcommand that `args` selects, or for all subcommands if it selects
  /// none. Reflecting over every subcommand's options would take longer than running most commands.
  static CommandLine create(String... args) {
    CommandLine commandLine = new CommandLine(new Pawl());
    String first = args.length == 0 ? "" : args[0];
    boolean selectsOne = Subcommands.ALL.stream().anyMatch(it -> it.name().equals(first));
    for (Subcommand command : Subcommands.ALL) {
      if (!selectsOne || command.name().equals(first)) {
        commandLine.addSubcommand(command.name(), command.type());
      }
    }
    return commandLine
        .registerConverter(KekLocation.class, CommandParser::parseKek)
        .setCaseInsensitiveEnumValuesAllowed(true)
        // By default, the content of FILE replaces an argument @FILE, even after "--".
        .setExpandAtFiles(false)
        .setDefaultValueProvider(CommandParser::environmentDefault);
  }

  /// Throws a [TypeConversionException], because picocli would add the value to any other message.
  private static KekLocation parseKek(String text) {
    try {
      return KekLocation.parse(text);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(String.valueOf(e.getMessage()));
    }
  }

  /// Returns an option's default from the environment: `$PAWL_TLS_CERT` for `--tls-cert`. Only an
  /// option whose description says `Default: $PAWL_...` has such a default.
  private static @Nullable String environmentDefault(ArgSpec argument) {
    if (!(argument instanceof OptionSpec option)) {
      return null;
    }
    String variable =
        "PAWL" + Ascii.toUpperCase(option.longestName().substring(1)).replace('-', '_');
    String value = Strings.emptyToNull(System.getenv(variable));
    if (value == null) {
      return null;
    }
    // The option's own description() interpolates the default, and so would call this method again.
    String description = String.join(" ", option.toBuilder().description());
    return description.contains("Default: $" + variable) ? value : null;
  }

  /// Returns the message for a usage error. For a group of commands, such as `pawl backup`, it also
  /// lists the subcommands.
  static String describe(ParameterException error, String... args) {
    CommandSpec command = error.getCommandLine().getCommandSpec();
    String problem = CharMatcher.is('.').trimTrailingFrom(String.valueOf(error.getMessage()));
    boolean isGroup = command.parent() != null && !command.subcommands().isEmpty();
    String available =
        isGroup
            ? " Available: %s.".formatted(String.join(", ", command.subcommands().keySet()))
            : "";
    return withoutValues(
        "%s.%s See %s --help.".formatted(problem, available, command.qualifiedName()), args);
  }

  /// Replaces each quoted argument of the form `'NAME=VALUE'` with `'NAME=...'`.
  private static String withoutValues(String message, String... args) {
    String hidden = message;
    for (String argument : args) {
      String withoutValue = argument.replaceFirst("(?s)=.+", "=...");
      hidden = hidden.replace("'" + argument + "'", "'" + withoutValue + "'");
    }
    return hidden;
  }
}
