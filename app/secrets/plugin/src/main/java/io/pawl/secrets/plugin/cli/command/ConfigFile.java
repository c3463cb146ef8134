// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.command;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.app.cli.command.PawlCommand;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The {@code --config} option: a properties file that supplies the options which neither the
 * command line nor the environment sets.
 */
public final class ConfigFile {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  /** Loads the file as the options' defaults, which picocli reads after parsing the arguments. */
  @Option(
      names = "--config",
      paramLabel = "FILE",
      description =
          "Properties file with options, such as `tls-cert = FILE`. The command line and the"
              + " environment take precedence.")
  void load(Path file) {
    Map<OptionSpec, String> values = new LinkedHashMap<>();
    try (Reader reader = Files.newBufferedReader(file)) {
      new Properties() {
        @Override
        public synchronized @Nullable Object put(Object key, Object value) {
          // Strip trailing spaces and reject duplicate keys. Properties does neither.
          String text = value.toString().strip();
          OptionSpec option = option(key.toString());
          checkArgument(values.put(option, text) == null, "'%s' is set twice. Keep one.", key);
          validate(key.toString(), text);
          return null;
        }
      }.load(reader);
    } catch (NoSuchFileException e) {
      throw new ParameterException(
          command.commandLine(), "Cannot read %s: no such file.".formatted(file), e);
    } catch (IOException e) {
      throw new ParameterException(
          command.commandLine(), "Cannot read %s as UTF-8 text: %s".formatted(file, e), e);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(command.commandLine(), file + ": " + e.getMessage(), e);
    }
    IDefaultValueProvider environment = command.defaultValueProvider();
    command.interpolateVariables(false);
    command.defaultValueProvider(
        option -> {
          String variable = environment.defaultValue(option);
          return variable != null ? variable : values.get(option);
        });
  }

  private OptionSpec option(String key) {
    // Never quote an implausible key: a file passed by mistake could hold a KEK or a token.
    checkArgument(
        key.matches("[\\p{Alpha}_.-]{1,24}"),
        "Not a configuration file. Expected KEY = VALUE lines.");
    OptionSpec option = command.optionsMap().get("--" + key);
    checkArgument(
        option != null && !option.usageHelp() && !key.equals("config"),
        "Unknown key '%s'. Keys are option names without the leading dashes.",
        key);
    return option;
  }

  /** Parses the value on its own, because picocli would not say where a bad default came from. */
  private void validate(String key, String value) {
    checkArgument(!value.isEmpty(), "'%s' has no value. Set one or remove the key.", key);
    CommandLine parser = new CommandLine(command.userObject().getClass());
    try {
      PawlCommand.withConverters(parser).parseArgs("--" + key + "=" + value, "--help");
    } catch (ParameterException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }
}
