// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.app.cli.Output;
import io.pawl.app.cli.Shell;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.testkit.Deadline;
import io.pawl.ports.testkit.KekContract;
import io.pawl.secrets.plugin.harness.PawlKeyService;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs the KEK contract, and Pawl nodes, with a KEK in a real Vault. */
@Tag("clients")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class VaultKekTest implements KekContract {
  private static final KeyBinding BINDING = KeyBinding.ofStoreKey(new ClusterId(1, 2));

  private final VaultKeyService vault;

  /** Uses the token that the documented setup writes. */
  private final String locator;

  VaultKekTest(@TempDir Path home) throws IOException {
    vault = new VaultKeyService(home);
    vault.issueToken("root", "");
    locator = vault.locator("pawl", "kek-token");
  }

  @AfterAll
  void stop() {
    vault.close();
  }

  @Override
  public Kek open() {
    return KekLocation.parse(locator).open();
  }

  @Override
  public Kek openAnother() {
    return KekLocation.parse(vault.locator("another", "root")).open();
  }

  @Test
  void a_rotation_in_vault_keeps_the_id_and_a_disabled_version_is_not_a_mismatch() {
    vault.shell().run("vault write -f transit/keys/rotated");
    KekLocation source = KekLocation.parse(vault.locator("rotated", "root"));
    try (Kek before = source.open()) {
      WrappedDek wrapped = wrap(before);
      vault.shell().run("vault write -f transit/keys/rotated/rotate");
      try (Kek after = source.open()) {
        assertThat(after.id()).isEqualTo(before.id());
        assertThat(after.canUnwrap(BINDING, wrapped)).isTrue();

        vault.shell().run("vault write transit/keys/rotated/config min_decryption_version=2");
        assertThatThrownBy(() -> after.unwrap(BINDING, wrapped))
            .hasMessageContainingAll("KEK_UNAVAILABLE", "too old");
      }
    }
  }

  @Test
  void a_short_lived_token_is_renewed_and_a_revoked_one_can_be_replaced() throws IOException {
    vault.issueToken("short", "-policy=pawl-kek -period=1h");
    try (Kek kek = KekLocation.parse(vault.locator("pawl", "short")).open()) {
      WrappedDek wrapped = wrap(kek);
      String token = vault.issueToken("short", "-policy=pawl-kek -period=6s");
      String witness = vault.issueToken("witness", "-policy=pawl-kek -ttl=13s");
      vault.shell().run("while vault token lookup %s; do sleep 1; done".formatted(witness));
      assertThat(kek.canUnwrap(BINDING, wrapped)).isTrue();

      vault.shell().run("vault token revoke " + token);
      assertThatThrownBy(() -> kek.unwrap(BINDING, wrapped))
          .hasMessageContainingAll("KEK_UNAVAILABLE", "HTTP 403")
          .hasMessageNotContaining(token);

      vault.issueToken("short", "-policy=pawl-kek -type=batch");
      assertThat(kek.canUnwrap(BINDING, wrapped)).isTrue();
    }
  }

  @Test
  void kek_check_verifies_the_certificate_and_the_key(@TempDir Path directory) {
    String otherCa =
        locator.replaceFirst("ca-file=.*", "ca-file=" + new TestCa(directory, "other").file());

    assertThat(check(locator).out()).contains("usable transit KEK");
    assertThat(check(otherCa).err()).contains("KEK_UNAVAILABLE", "SSLHandshakeException");
    assertThat(check(vault.locator("misspelled", "kek-token")).err())
        .contains("KEK_UNAVAILABLE", "permission denied");
  }

  @Test
  void a_node_serves_through_an_outage_and_waits_when_it_starts_during_one(@TempDir Path home) {
    Shell shell = new Shell(home, Map.of());
    TestHttpClient http = new TestHttpClient(TestHttpClient.freePort(), null);
    String serve =
        "exec pawl serve --node n1 --data n1 --listen %s --http %s --kek '%s'"
            .formatted(TestHttpClient.freePort(), http.port(), locator);
    String backup = home.resolve("backup").toString();
    try (Shell.Job node = shell.start(serve)) {
      awaitOutput(node, "is listening");
      assertThat(Output.of("init", "--addr", http.url(), Output.UNTIL_DEADLINE).code()).isZero();
      http.awaitReady();

      vault.signal("STOP");
      assertServes(http, "paused");
      assertThat(Output.of("backup", "create", backup, "--addr", http.url()).code()).isZero();
      assertThat(http.send("POST", "/v1/keys", "{\"purpose\": \"storage\"}").body())
          .contains("KEK_UNAVAILABLE", "did not respond within 3 seconds");
      vault.signal("KILL");
      assertServes(http, "killed");
      terminate(node);
    }
    for (String command : List.of("backup check", "inspect", "check-nonces")) {
      Output output = Output.of("%s %s --kek %s".formatted(command, backup, locator).split(" "));
      assertThat(output.err()).contains("KEK_UNAVAILABLE", "is unreachable");
      assertThat(output.code()).isEqualTo(12);
    }
    try (Shell.Job node = shell.start(serve)) {
      awaitOutput(node, "Waiting for the KEK.");
      awaitOutput(node, "is listening");
      assertThat(http.get("/healthz").statusCode()).isEqualTo(200);
      terminate(node);
    }
    vault.restart();
    try (Shell.Job node = shell.start(serve)) {
      awaitOutput(node, "Vault is sealed");
      vault.unseal();
      http.awaitReady();
      assertThat(http.get("/v1/values/killed").body()).isEqualTo("killed");
      assertThat(node.output()).doesNotContain("Repairing", "hvs.");
    }
  }

  @Test
  void three_members_move_from_a_file_to_vault_to_pawl_and_to_another_file(@TempDir Path directory)
      throws IOException {
    try (PawlKeyService pawl = new PawlKeyService(directory.resolve("service"));
        TestCluster cluster =
            new TestCluster(
                directory, TestCluster.Kind.IN_PROCESS, "rocksdb", "mvstore", "mvstore")) {
      pawl.admit("all");
      assertServes(cluster.node(0).http(), "first");
      KekLocation file = new KekLocation.InFile(cluster.node(0).kek);
      KekLocation inVault = KekLocation.parse(locator);
      KekLocation old = file;
      KekLocation newFile = new KekLocation.InFile(TestNode.newKek(directory.resolve("new-kek")));
      for (KekLocation next : List.of(inVault, pawl.key("pawl", "all"), newFile)) {
        cluster.replaceKek(old, member -> next);
        assertThat(cluster.node(2).http().get("/v1/values/first").body()).isEqualTo("first");
        old = next;
      }
    }
  }

  private static void assertServes(TestHttpClient http, String name) {
    assertThat(http.put(name, name).statusCode()).isEqualTo(204);
    assertThat(http.get("/v1/values/" + name).body()).isEqualTo(name);
    assertThat(http.send("POST", "/v1/snapshot", "").statusCode()).isEqualTo(200);
    assertThat(http.get("/v1/members").statusCode()).isEqualTo(200);
    assertThat(http.notReadyReason()).isEmpty();
  }

  private static void awaitOutput(Shell.Job node, String text) {
    Deadline.await(node::output, () -> node.output().contains(text));
  }

  private static void terminate(Shell.Job node) {
    node.process().destroy();
    Deadline.await(node::output, () -> !node.process().isAlive());
    assertThat(node.process().exitValue()).as(node::output).isEqualTo(128 + 15);
  }

  private static Output check(String kek) {
    return Output.of("kek", "check", "--kek", kek);
  }

  private static WrappedDek wrap(Kek kek) {
    try (SecretBytes dek = SecretBytes.filledBy(bytes -> {})) {
      return kek.wrap(BINDING, dek);
    }
  }
}
