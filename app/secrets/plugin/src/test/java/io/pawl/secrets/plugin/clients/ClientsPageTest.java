// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.cli.Shell;
import io.pawl.app.docs.Guide;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the examples in docs/secrets/clients.md, and tests each client further. */
@Tag("long")
@ExtendWith(Servers.Shared.class)
final class ClientsPageTest {
  private static final String PAGE = "docs/secrets/clients.md";
  private static final Path HVAC_TEST =
      Path.of("src/test/resources/clients/hvac_test.py").toAbsolutePath();

  private final Servers servers;

  @TempDir Path home;

  ClientsPageTest(Servers servers) {
    this.servers = servers;
  }

  /** Runs a section, followed by further commands, and returns their output. */
  @CanIgnoreReturnValue
  private String run(String section, String more) throws IOException {
    return Guide.of(PAGE, section).runThen(servers.pawl().shell(home), more);
  }

  /** Leaves out the sections that have a test of their own. */
  static Stream<String> sections() {
    return Guide.sections(PAGE)
        .filter(it -> !Set.of("Java", "Python", "SOPS", "Terraform").contains(it));
  }

  @ParameterizedTest
  @MethodSource("sections")
  void the_example_prints_what_the_page_shows(String section) throws IOException {
    run(section, "");
  }

  @Test
  void the_java_client() throws IOException {
    Map<String, String> environment = new HashMap<>(servers.pawl().shell(home).environment());
    environment.put("CLASSPATH", System.getProperty("java.class.path"));
    Guide.of(PAGE, "Java").run(new Shell(home, environment));
  }

  @Test
  void hvac() throws IOException {
    assertThat(run("Python", "python3 " + HVAC_TEST)).contains("OK");
  }

  @Test
  void sops_decrypts_also_after_a_key_rotation() throws IOException {
    String more = "cat app.yaml; vault write -f sops/keys/config/rotate; sops --decrypt app.yaml";

    assertThat(run("SOPS", more))
        .containsSubsequence("password: ENC[", "vault:v1:", "password: s3cret");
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
        .containsSubsequence("No changes.", "s3cret", "Destroy complete!", "Remaining: 0");
  }
}
