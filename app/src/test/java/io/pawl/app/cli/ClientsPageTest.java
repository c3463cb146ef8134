// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pawl.app.client.PawlClient;
import io.pawl.app.demo.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the examples in docs/clients.md against a node. */
final class ClientsPageTest {
  private static LocalCluster cluster;
  private static String exports;

  @TempDir Path home;

  @BeforeAll
  static void start() throws IOException {
    cluster =
        new LocalCluster(
            Map.of("n1", "mvstore"),
            0,
            fault -> {
              throw fault;
            });
    cluster.start();
    try (PawlClient pawl = PawlClient.connect(cluster.addresses())) {
      exports =
          "export VAULT_ADDR=%s VAULT_TOKEN=%s\n"
              .formatted(cluster.addresses(), MemberCommands.createOperatorToken(pawl));
    }
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({
    "Vault CLI, vault version, s3cret",
    "Python, python3 --version, s3cret",
    "Node.js, node --version, s3cret",
    "Environment variables, true, The password has 6 characters.",
  })
  void the_documented_example_works(String section, String versionCommand, String expectedOutput)
      throws Exception {
    Shell shell = new Shell(home);
    assumeTrue(
        shell.run(versionCommand + " > program 2>&1 && echo found || true").equals("found\n"),
        () -> "Required tool is not installed: " + versionCommand);
    Matcher block =
        Pattern.compile("(?s)\n## " + section + "(?=\n).*?\n```\n(.*?\n)```\n")
            .matcher(Files.readString(Path.of("..", "docs", "clients.md")));
    assertThat(block.find()).isTrue();

    assertThat(shell.run("set -e\n" + exports + block.group(1))).contains(expectedOutput);
  }
}
