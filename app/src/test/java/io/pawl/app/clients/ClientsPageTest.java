// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.clients;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples in docs/how-to/clients.md and docs/how-to/transit.md. */
@Tag("clients")
@ExtendWith(Servers.Shared.class)
final class ClientsPageTest {
  private static final Path DOCS = Path.of("..", "docs").toAbsolutePath();

  private static final Path HVAC_TEST =
      Path.of("src/test/resources/clients/hvac_test.py").toAbsolutePath();

  private final Servers servers;

  @TempDir Path home;

  ClientsPageTest(Servers servers) {
    this.servers = servers;
  }

  /** Runs the first code block of a section, followed by further commands. */
  private String run(String section, String more) throws IOException {
    Matcher block =
        Pattern.compile("(?s)\n## " + section + "(?=\n).*?\n```\n(.*?\n)```\n")
            .matcher(Files.readString(DOCS.resolve("how-to/clients.md")));
    assertThat(block.find()).isTrue();
    Files.createSymbolicLink(home.resolve("docs"), DOCS);
    String setUp = "set -e -o pipefail; trap 'kill $(jobs -p) 2>/dev/null || true' EXIT\n";
    return servers.pawl().shell(home).run(setUp + block.group(1) + more);
  }

  @Test
  void vault_cli() throws IOException {
    assertThat(run("Vault CLI", "")).contains("s3cret");
  }

  @Test
  void node() throws IOException {
    assertThat(run("Node.js", "")).contains("s3cret");
  }

  @Test
  void environment_variables() throws IOException {
    assertThat(run("Environment variables", "")).contains("The password has 6 characters.");
  }

  @Test
  void hvac() throws IOException {
    assertThat(run("Python", "python3 " + HVAC_TEST)).containsSubsequence("s3cret", "OK");
  }

  @Test
  void sops_decrypts_also_after_a_key_rotation() throws IOException {
    String more = "cat app.yaml; vault write -f sops/keys/config/rotate; sops --decrypt app.yaml";

    assertThat(run("SOPS", more))
        .containsSubsequence("password: s3cret", "password: ENC[", "vault:v1:", "password: s3cret");
  }

  @Test
  void the_transit_guide() throws IOException {
    String commands =
        Pattern.compile("(?s)\n```(\\w*)\n(.*?\n)```")
            .matcher(Files.readString(DOCS.resolve("how-to/transit.md")))
            .results()
            .filter(block -> block.group(1).isEmpty())
            .map(block -> block.group(2))
            .collect(joining());

    assertThat(servers.pawl().shell(home).run("set -e -o pipefail\n" + commands))
        .containsSubsequence("4111-1111", "aGk=", "batch_results", "Data deleted");
  }

  @Test
  void spring_logs_in_with_approle_and_picks_up_a_new_password() throws IOException {
    assertThat(run("Spring Boot", ""))
        .containsSubsequence("Connected as BILLING", "Connected as BILLING");
  }

  @Test
  void terraform_applies_finds_no_changes_and_destroys() throws IOException {
    String more =
        """
        terraform plan -detailed-exitcode
        vault kv get -field=password shop/db
        terraform destroy -auto-approve
        echo Remaining: $( (vault secrets list; vault auth list; vault policy list) | grep -c shop)
        """;

    assertThat(run("Terraform", more))
        .containsSubsequence(
            "Apply complete!", "No changes.", "s3cret", "Destroy complete!", "Remaining: 0");
  }
}
