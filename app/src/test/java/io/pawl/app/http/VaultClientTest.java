// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pawl.app.node.NodeSettings.Security;
import io.pawl.app.serve.TestHttpClient;
import io.pawl.app.serve.TestNode;
import io.pawl.app.tls.Credentials;
import io.pawl.app.tls.TestCa;
import io.pawl.app.tls.TlsFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The {@code vault} CLI prints the same output against Pawl as against a real Vault server. */
final class VaultClientTest {
  @TempDir static Path directory;
  private static TestNode pawl;
  private static Process vault;

  /** The CLI's environment variables for each server. */
  private static Map<String, String> pawlEnv;

  private static Map<String, String> vaultEnv;

  @BeforeAll
  static void start() throws IOException {
    boolean isInstalled =
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(path -> Files.isExecutable(Path.of(path, "vault")));
    assumeTrue(isInstalled, "The vault CLI is not installed. It is available from conda-forge.");
    TestCa callers = new TestCa(directory, "ca");
    TestCa members = new TestCa(directory, "members-ca");
    TlsFiles operator = callers.issue("ops");
    pawl =
        new TestNode(directory, Credentials.of(operator.withAuthorities(members.file())).context());
    pawl.security =
        new Security(
            members.issueForServer("n1").withAuthorities(callers.file()),
            members.file(),
            Set.of("ops"),
            false);
    pawl.start();
    pawlEnv =
        Map.of(
            "VAULT_ADDR", pawl.http().url(),
            "VAULT_CACERT", members.file().toString(),
            "VAULT_CLIENT_CERT", operator.certificate().toString(),
            "VAULT_CLIENT_KEY", operator.key().toString());
    int port = TestHttpClient.freePort();
    vaultEnv =
        Map.of(
            "VAULT_ADDR", "https://127.0.0.1:" + port,
            "VAULT_CACERT", directory.resolve("vault-ca.pem").toString(),
            "VAULT_CLIENT_CERT", operator.certificate().toString(),
            "VAULT_CLIENT_KEY", operator.key().toString());
    vault =
        command(
                "exec vault server -dev -dev-tls -dev-tls-cert-dir=%s -dev-root-token-id=root"
                        .formatted(directory)
                    + " -dev-no-store-token -dev-listen-address=127.0.0.1:"
                    + port,
                Map.of())
            .redirectOutput(directory.resolve("vault.log").toFile())
            .start();
    TestHttpClient.await(
        () -> "vault is up", () -> run("vault status", vaultEnv).endsWith("exit 0"));
    String setUp =
        """
        export VAULT_TOKEN=root
        echo 'path "*" { capabilities = ["create", "read", "update", "delete", "list", "patch"] }' |
          vault policy write all -
        vault auth enable cert
        vault write auth/cert/certs/ops policies=all certificate=@%s
        """
            .formatted(callers.file());
    assertThat(run(setUp, vaultEnv)).endsWith("exit 0");
    login(pawlEnv);
    login(vaultEnv);
  }

  /** Logs in as an interactive user would, which saves the token to a file. */
  private static void login(Map<String, String> environment) {
    assertThat(run("vault login -method=cert", environment))
        .contains("Success! You are now authenticated.")
        .endsWith("exit 0");
  }

  @AfterAll
  static void stop() {
    if (vault != null) {
      vault.destroy();
      vault.onExit().join();
    }
    if (pawl != null) {
      pawl.close();
    }
  }

  private static ProcessBuilder command(String script, Map<String, String> environment) {
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", script).redirectErrorStream(true);
    shell.environment().keySet().removeIf(name -> name.startsWith("VAULT_"));
    shell.environment().putAll(environment);
    // The CLI saves its token in the home directory, so each server needs its own.
    Path home = directory.resolve("home-" + environment.hashCode());
    home.toFile().mkdirs();
    shell.environment().put("HOME", home.toString());
    return shell;
  }

  private static String run(String script, Map<String, String> environment) {
    try {
      Process running = command(script, environment).start();
      String output = new String(running.getInputStream().readAllBytes(), UTF_8);
      return output + "exit " + running.waitFor();
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Masks timestamps, addresses and request IDs. */
  private static String normalize(String output) {
    return output
        // Vault's metadata records who changed a secret. Pawl records that in the audit log.
        .replaceAll("(?m)^(created|deleted|last_updated)_by .*\n", "")
        .replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "TIME")
        .replaceAll("https://127.0.0.1:\\d+", "ADDRESS")
        .replaceAll("\"request_id\": \"[^\"]+\"", "ID");
  }

  @Test
  void vault_kv_prints_the_same_output_for_both_servers() {
    for (String command :
        List.of(
            "kv put secret/app/db user=sa password=x",
            "kv get secret/app/db",
            "kv get -field=password secret/app/db",
            "kv get -format=json secret/app/db",
            "kv put -cas=0 secret/app/db user=late",
            "kv put -cas=1 secret/app/db user=sa password=y",
            "kv patch secret/app/db password=z more=1",
            "kv get secret/app/db",
            "kv get -version=1 secret/app/db",
            "kv get -version=9 secret/app/db",
            "kv put secret/app/db/inner a=1",
            "kv put secret/app/db-2 a=1",
            "kv put secret/top a=1",
            "kv list secret | grep app",
            "kv list secret/app",
            "kv list secret/none",
            "kv delete secret/app/db",
            "kv get secret/app/db",
            "kv list secret/app",
            "kv put -cas=0 secret/app/db a=1",
            "kv undelete -versions=3 secret/app/db",
            "kv get secret/app/db",
            "kv delete -versions=1 secret/app/db",
            "kv destroy -versions=2 secret/app/db",
            "kv metadata get secret/app/db",
            "kv undelete -versions=1,2 secret/app/db",
            "kv get -version=2 secret/app/db",
            "kv rollback -version=1 secret/app/db",
            "kv get secret/app/db",
            "kv delete secret/none",
            "kv get secret/none",
            "kv patch secret/none a=1",
            "kv metadata get secret/none",
            "kv metadata delete secret/app/db",
            "kv get secret/app/db",
            "kv put secret/app/db new=1")) {
      assertThat(normalize(run("vault " + command, pawlEnv)))
          .as(command)
          .isEqualTo(normalize(run("vault " + command, vaultEnv)));
    }
  }

  @Test
  void a_kv_secret_is_the_native_value_with_the_same_name() {
    run("vault kv put secret/same/a user=sa", pawlEnv);
    assertThat(pawl.http().get("/v1/values/same/a").body()).isEqualTo("{\"user\":\"sa\"}");

    pawl.http().put("same/b", "text");
    assertThat(run("vault kv get -field=value secret/same/b", pawlEnv)).isEqualTo("textexit 0");
  }

  @Test
  void the_owner_of_a_token_can_revoke_it() {
    String login = "export VAULT_TOKEN=$(vault login -method=cert -no-store -field=token)\n";

    assertThat(run(login + "vault kv put secret/a b=c", pawlEnv)).endsWith("exit 0");
    assertThat(run(login + "vault token revoke -self && vault kv get secret/a", pawlEnv))
        .contains("Success!", "Code: 403")
        .endsWith("exit 2");
  }

  @Test
  void a_token_can_be_used_to_log_in() {
    String script =
        """
        token=$(vault login -method=cert -no-store -field=token)
        HOME=$(mktemp -d); vault login $token && vault kv put secret/b c=d
        """;

    assertThat(run(script, pawlEnv)).contains("Success! You are now").endsWith("exit 0");
  }

  @Test
  void concurrent_patches_lose_no_update_and_respect_check_and_set() {
    run("vault kv put secret/many a=1", pawlEnv);
    String patches =
        "for i in 1 2 3 4 5 6; do vault kv patch secret/many f$i=1 & done; wait;"
            + " vault kv get -format=json secret/many | grep -c '\"f.\"'";
    assertThat(run(patches, pawlEnv)).endsWith("6\nexit 0");

    String conditions =
        "for i in 1 2 3 4 5 6; do vault kv patch -cas=7 secret/many g=$i & done; wait;"
            + " vault kv get -format=json secret/many | grep version";
    assertThat(run(conditions, pawlEnv)).contains("\"version\": 8");
  }

  @Test
  void an_unsupported_endpoint_and_an_invalid_token_get_clear_errors() {
    assertThat(run("vault audit list", pawlEnv))
        .contains("Pawl does not implement this part of Vault's API")
        .endsWith("exit 2");
    assertThat(run("VAULT_TOKEN=wrong vault kv get secret/a", pawlEnv))
        .contains("Code: 403", "TOKEN_UNKNOWN")
        .endsWith("exit 2");
  }
}
