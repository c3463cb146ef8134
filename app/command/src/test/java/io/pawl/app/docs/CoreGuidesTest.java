// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Shell;
import io.pawl.core.KekSource;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.core.internal.kek.Vault;
import io.pawl.core.internal.replica.PortRange;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the commands in the guides.
@Tag("long")
final class CoreGuidesTest {
  @TempDir private Path home;

  @Test
  void kek() throws IOException {
    try (Vault vault = new Vault(home.resolve("vault"))) {
      Guide.of("docs/guides/kek.md").run(shell(vault.environment()));
    }
  }

  @Test
  void the_certificates_from_openssl_identify_a_member_and_its_operator() throws IOException {
    Guide.of("docs/guides/certificates.md").runThen(shell(Map.of()), "pawl kek generate kek");
    String http = freeAddress();

    try (Node node =
        member()
            .database(member().create())
            .listen(freeAddress(), http)
            .peers(http)
            .tls(home.resolve("n1.pem"), home.resolve("n1.key"), home.resolve("members-ca.pem"))
            .start()) {
      node.awaitReady(Deadline.TIMEOUT);

      assertThat(
              shell(Map.of("PAWL_ADDR", "https://" + http))
                  .run(
                      "pawl keys list --timeout 1m --tls-ca members-ca.pem"
                          + " --tls-cert alice.pem --tls-key alice.key"))
          .contains("active");
    }
  }

  private NodeBuilder member() {
    return Node.builder()
        .name("n1")
        .store("mvstore")
        .data(home.resolve("data"))
        .kek(KekSource.file(home.resolve("kek")));
  }

  private static String freeAddress() {
    return "127.0.0.1:" + PortRange.OF_THIS_JVM.next();
  }

  private Shell shell(Map<String, String> variables) {
    Map<String, String> environment = new HashMap<>(variables);
    // The vault CLI keeps its token in the home directory, and mktemp honors TMPDIR.
    environment.putAll(Map.of("HOME", home.toString(), "TMPDIR", home.toString()));
    return new Shell(home, environment);
  }
}
