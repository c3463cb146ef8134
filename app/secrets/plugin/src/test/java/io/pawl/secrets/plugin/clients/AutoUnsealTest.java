// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Shell;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A real Vault keeps its root key under a transit key in Pawl. */
@Tag("clients")
@ExtendWith(Servers.Shared.class)
final class AutoUnsealTest {
  private static final String CONFIG =
      """
      disable_mlock = true
      storage "file" { path = "data" }
      listener "tcp" {
        address     = "%s"
        tls_disable = true
      }
      seal "transit" {
        address     = "%s"
        tls_ca_cert = "%s"
        token       = "%s"
        mount_path  = "unseal"
        key_name    = "vault"
      }
      """;

  private final Servers.Server server;
  private final Path home;
  private final Shell pawl;
  private final Shell vault;
  private final String address = "127.0.0.1:" + TestHttpClient.freePort();

  AutoUnsealTest(Servers servers, @TempDir Path home) {
    this.server = servers.pawl();
    this.home = home;
    this.pawl = server.shell(home);
    this.vault =
        new Shell(home, Map.of("VAULT_ADDR", "http://" + address, "HOME", home.toString()));
  }

  @Test
  void vault_initializes_and_unseals_itself_after_restarts_and_a_rotation() throws IOException {
    String token =
        pawl.run(
            """
            set -e
            (vault secrets enable -path=unseal transit && vault write -f unseal/keys/vault) > /dev/null
            vault policy write principal:unseal - > /dev/null <<'END'
            path "unseal/encrypt/vault" { capabilities = ["update"] }
            path "unseal/decrypt/vault" { capabilities = ["update"] }
            END
            printf %s "$(pawl token create unseal)"
            """);
    Files.writeString(
        home.resolve("vault.hcl"), CONFIG.formatted(address, server.url(), server.ca(), token));

    try (Shell.Job first = start()) {
      awaitOutput(first, "Vault server started");
      vault.run("vault operator init | awk '/Root Token/ { printf $NF }' > .vault-token");
      awaitOutput(first, "unsealed with stored key");
      vault.run("vault secrets enable kv && vault kv put kv/db password=s3cret");
    }
    assertUnseals();

    pawl.run("vault write -f unseal/keys/vault/rotate");
    assertUnseals();

    // Vault has noticed the new version, and encrypted its root key again.
    pawl.run("vault write unseal/keys/vault/config min_decryption_version=2");
    assertUnseals();
  }

  private void assertUnseals() {
    try (Shell.Job restarted = start()) {
      awaitOutput(restarted, "unsealed with stored key");
      assertThat(vault.run("vault kv get -field=password kv/db")).isEqualTo("s3cret");
    }
  }

  private Shell.Job start() {
    return vault.start("exec vault server -config=vault.hcl");
  }

  private static void awaitOutput(Shell.Job job, String phrase) {
    Deadline.await(
        () -> "Vault prints '%s': %s".formatted(phrase, job.output()),
        () -> job.output().contains(phrase));
  }
}
