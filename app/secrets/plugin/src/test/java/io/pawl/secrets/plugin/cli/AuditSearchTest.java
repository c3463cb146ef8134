// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Output;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator takes "No record matches" to mean that nobody has touched a secret. */
final class AuditSearchTest {
  private static final String PATH = "secret/intruder/db";

  @TempDir Path directory;

  @Test
  void a_search_finds_every_kind_of_access_that_a_real_node_has_recorded() {
    try (TestNode node = new TestNode(directory)) {
      node.engine = "mvstore";
      node.auditLog = directory.resolve("audit.log");
      TestHttpClient http = node.start().http();
      http.put("intruder/db", "{\"password\":\"x\"}");
      String allowed = http.createToken("intruder").token();
      String denied = http.createToken("stranger").token();
      assertThat(search("intruder")).isEqualTo(new Output(0, "", "No record matches.\n"));

      for (String token : List.of(allowed, denied)) {
        http.send("GET", "/v1/values/intruder/db", "", "X-Vault-Token", token);
        http.send("GET", "/v1/secret/data/intruder/db", "", "X-Vault-Token", token);
        http.send("GET", "/v1/secret/data/%69ntruder/db", "", "X-Vault-Token", token);
        http.send("DELETE", "/v1/values/intruder/db", "", "X-Vault-Token", token);
      }
    }

    assertThat(search("intruder").out().lines()).filteredOn(it -> it.contains("  ok  ")).hasSize(4);
    assertThat(search("stranger").out().lines())
        .hasSize(4)
        .allMatch(it -> it.contains("NOT_PERMITTED"));
  }

  private Output search(String caller) {
    String log = directory.resolve("audit.log").toString();
    return Output.of("audit", log, "--name", PATH, "--caller", caller, "--since", "1h");
  }
}
