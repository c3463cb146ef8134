// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;

import com.google.common.collect.ObjectArrays;
import com.google.common.net.HostAndPort;
import io.pawl.app.cli.Output;
import io.pawl.app.cli.Pawl;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.secrets.plugin.SecretStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** How {@code pawl serve} combines its options and its configuration file into settings. */
final class ServeCommandTest {
  private static final String REQUIRED = "node = n1\ndata = data\nlisten = 7001\nhttp = 8001\n";

  @TempDir Path directory;

  private String[] serve(String config, String... options) throws IOException {
    Path file = Files.writeString(directory.resolve("pawl.conf"), config);
    return ObjectArrays.concat(
        new String[] {"serve", "--config", file.toString()}, options, String.class);
  }

  private record Settings(NodeSettings node, SecretStore secrets) {}

  private static Settings settings(CommandLine pawl, String... arguments) {
    ServeCommand command = pawl.parseArgs(arguments).asCommandLineList().get(1).getCommand();
    return new Settings(command.settings(), command.secretStore());
  }

  private static Settings settings(String... arguments) {
    return settings(Pawl.commandLine(arguments), arguments);
  }

  private static String referencePage() throws IOException {
    return Files.readString(Path.of("../../../docs/secrets/reference/configuration.md"));
  }

  @Test
  void the_help_lists_the_installed_engines() {
    assertThat(Output.of("serve", "--help").out())
        .containsIgnoringWhitespaces("Storage engine. Installed: mvstore, rocksdb.");
  }

  @Test
  void a_file_is_equivalent_to_the_same_options_on_the_command_line() throws IOException {
    String config =
        """
        # A comment.
        node = zürich-${user.name}\s\s
        data = relative/data
        listen = 7001
        http = 8001
        join = a:1, b:2
        kek = /kek
        insecure = true
        reserve = 2g
        """;

    assertThat(settings(serve(config)))
        .usingRecursiveComparison()
        .withEqualsForType((a, b) -> a.name().equals(b.name()), WriterRegistryStore.Engine.class)
        .isEqualTo(
            settings(
                "serve",
                "--node=zürich-${user.name}",
                "--data=relative/data",
                "--listen=7001",
                "--http=8001",
                "--join=a:1,b:2",
                "--kek=/kek",
                "--insecure",
                "--reserve=2g"));
  }

  @Test
  void the_command_line_beats_the_environment_which_beats_the_file() throws IOException {
    String config = REQUIRED + "join = file:1";

    assertThat(settings(withJoinInEnvironment(), serve(config)).node().join())
        .containsExactly(HostAndPort.fromString("environment:1"));
    assertThat(settings(withJoinInEnvironment(), serve(config, "--join=argument:1")).node().join())
        .containsExactly(HostAndPort.fromString("argument:1"));
  }

  private static CommandLine withJoinInEnvironment() {
    return Pawl.commandLine("serve")
        .setDefaultValueProvider(
            argument ->
                ((OptionSpec) argument).longestName().equals("--join") ? "environment:1" : null);
  }

  @Test
  void a_flag_is_true_if_both_the_file_and_the_command_line_set_it() throws IOException {
    assertThat(
            settings(serve(REQUIRED + "insecure = true", "--insecure"))
                .secrets()
                .security()
                .insecure())
        .isTrue();
    assertThat(settings(serve(REQUIRED + "insecure = false")).secrets().security().insecure())
        .isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          tls_cert = x                 | Unknown key 'tls_cert'
          config = other               | Unknown key 'config'
          help = true                  | Unknown key 'help'
          node = n2                    | 'node' is set twice
          audit-log =                  | 'audit-log' has no value
          insecure = yes               | '--insecure'
          snapshot-every = 0           | '--snapshot-every': '0' is not a positive integer
          store = leveldb              | '--store': Unknown storage engine 'leveldb'
          reserve = lots               | '--reserve': 'lots' is not a size
          join = a:1, b                | '--join'
          advertise-http = :8000       | '--advertise-http': Invalid address
          kek = https://u:s3cret@h/v1  | '--kek'
          s3cret0123456789             | Not a configuration file
          """)
  void an_error_names_the_file_and_the_key(String line, String problem) throws IOException {
    Output output = Output.of(serve(REQUIRED + line));

    assertThat(output.code()).isEqualTo(2);
    assertThat(output.err())
        .startsWith(directory.resolve("pawl.conf") + ": ")
        .contains(problem)
        .doesNotContain("s3cret");
  }

  @Test
  void a_required_option_must_come_from_somewhere() throws IOException {
    assertThat(Output.of(serve("node = n1\nlisten = 7001", "--http=8001")).err())
        .startsWith("Missing required option: '--data=DIRECTORY'.");
  }

  @Test
  void a_file_that_is_missing_or_not_utf8_is_refused() throws IOException {
    Path file = directory.resolve("latin1.conf");
    assertThat(Output.of("serve", "--config=" + file).err()).startsWith("Cannot read " + file);

    Files.writeString(file, "node = zürich", StandardCharsets.ISO_8859_1);
    assertThat(Output.of("serve", "--config=" + file).err()).startsWith("Cannot read " + file);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--listen=0.0.0.0:7001",
        "--listen=0:7001",
        "--advertise-listen=0.0.0.0:7001",
        "--advertise-http=[::]:8001"
      })
  void a_wildcard_is_never_advertised(String option) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> settings(serve(REQUIRED, option)))
        .withMessageStartingWith("Cannot advertise the wildcard address");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--advertise-http=pawl_1:8001", "--join=[::1]:8001,pawl_1:8001"})
  void a_client_address_must_be_valid_in_a_url(String option) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> settings(serve(REQUIRED, option)))
        .withMessageStartingWith("'pawl_1' is not a valid host name.");
  }

  @Test
  void the_example_in_the_reference_advertises_one_host_for_both_wildcards() throws IOException {
    NodeSettings settings =
        settings(serve(referencePage().replaceAll("(?s).*?```properties\n(.*?)```.*", "$1")))
            .node();

    assertThat(settings.listen()).hasToString("0.0.0.0:7000 (advertised as n1.example.com:7000)");
    assertThat(settings.http()).hasToString("0.0.0.0:8000 (advertised as n1.example.com:8000)");
  }

  @Test
  void the_reference_lists_every_option_with_its_value() throws IOException {
    Stream<String> options =
        configurableOptions()
            .map(
                option ->
                    option.longestName().substring(2)
                        + " "
                        + (option.arity().max() == 0 ? "true" : option.paramLabel()));

    assertThat(
            Pattern.compile("(?m)^\\| `([a-z-]+)` \\| `(.+?)`")
                .matcher(referencePage())
                .results()
                .map(row -> row.group(1) + " " + row.group(2)))
        .containsExactlyInAnyOrderElementsOf(options.toList());
  }

  @Test
  void the_helm_chart_accepts_exactly_the_keys_of_the_file() throws IOException {
    Object schema = Json.read(Files.readString(Path.of("../deploy/chart/values.schema.json")));

    assertThat(schema)
        .extracting("properties.config.propertyNames.enum", LIST)
        .containsExactlyInAnyOrderElementsOf(
            configurableOptions().map(option -> option.longestName().substring(2)).toList());
  }

  private static Stream<OptionSpec> configurableOptions() {
    return new CommandLine(new ServeCommand())
        .getCommandSpec().options().stream()
            .filter(option -> !option.usageHelp() && !option.longestName().equals("--config"));
  }
}
