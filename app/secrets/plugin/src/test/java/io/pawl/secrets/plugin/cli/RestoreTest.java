// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.app.cli.Output;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.fault.StoreError;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.api.AccessApi;
import io.pawl.secrets.client.ClientSettings;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.client.VaultApiClient;
import io.pawl.secrets.features.jwt.io.TestIssuer;
import io.pawl.secrets.plugin.harness.TestNode;
import io.pawl.secrets.server.state.token.Token;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Restores a backup that contains an operator token, which was revoked afterwards. */
@Execution(ExecutionMode.CONCURRENT)
final class RestoreTest {
  private static final TestIssuer ISSUER = TestIssuer.ec("1");

  @TempDir private static Path home;
  private static Path backup;
  private static Path kek;
  private static String revoked;

  @TempDir private Path directory;
  private TestNode node;

  @BeforeAll
  static void takeBackup() throws IOException {
    backup = home.resolve("backup");
    try (TestNode original = new TestNode(home);
        PawlClient pawl = original.http().pawlClient()) {
      original.engine = "mvstore";
      kek = original.start().kek;
      pawl.put("secret/app/db", "s3cret");
      AccessApi.CreateTokenResponse token =
          pawl.access().createToken("fired", true, Optional.empty());
      configureLogins(pawl.vaultApi(), "oidc");
      configureLogins(pawl.vaultApi(), "corp");
      assertThat(signInAsErin(original)).isEqualTo(200);
      var unused = pawl.cluster().backup(backup);
      pawl.access().revokeToken(token.id());
      revoked = token.token();
    }
  }

  private static void configureLogins(VaultApiClient vault, String method) {
    vault.write("sys/auth/" + method, Map.of("type", "jwt"));
    vault.write("auth/" + method + "/config", Map.of("jwt_validation_pubkeys", ISSUER.pem()));
    vault.write(
        "auth/" + method + "/role/people",
        Map.of("user_claim", "name", "bound_audiences", "pawl", "groups_claim", "groups"));
  }

  private static int signInAsErin(TestNode node) {
    String jwt =
        ISSUER.sign(
            Map.of(
                "sub", "1", "name", "erin", "aud", "pawl", "exp", 1L << 40, "groups", List.of()));
    String login = Json.write(Map.of("role", "people", "jwt", jwt));
    return node.http().send("POST", "/v1/auth/oidc/login", login).statusCode();
  }

  @BeforeEach
  void startEmptyNode() {
    node = new TestNode(directory);
    node.engine = "mvstore";
    node.kek = kek;
    node.launch();
  }

  @AfterEach
  void close() {
    node.close();
  }

  private int readWith(String token) {
    return node.http().send("GET", "/v1/values/app/db", "", "X-Vault-Token", token).statusCode();
  }

  @Test
  void a_restore_rejects_a_modified_backup_and_drops_the_tokens_of_an_intact_one()
      throws IOException {
    Path modified = Files.copy(backup, directory.resolve("modified"));
    TestDirectories.corrupt(modified);

    Output check = Output.of("backup", "check", modified.toString(), "--kek", kek.toString());
    Output rejected = Output.of("init", "--from", modified.toString(), "--addr", node.http().url());
    Output restored = Output.of("init", "--from", backup.toString(), "--addr", node.http().url());

    assertThat(check.err()).startsWith("SNAPSHOT_MALFORMED: ");
    assertThat(rejected.err()).startsWith("SNAPSHOT_MALFORMED: ");
    assertThat(restored.err())
        .contains("Permissions are as of the backup.", "tokens were dropped", "needs a new backup");
    assertThat(readWith(revoked)).isEqualTo(401);
    assertThat(TestDirectories.filesContaining(Token.digestOf(revoked).toArray(), node.data))
        .as("files from which the token's row could be replayed")
        .isEmpty();
    assertThat(readWith(restored.out().replaceFirst("(?s).*once\\): ", "").strip())).isEqualTo(200);
  }

  @Test
  void a_restore_keeps_the_tokens_on_request_and_warns_about_them() throws IOException {
    Output restored =
        Output.of(
            "init", "--from", backup.toString(), "--keep-tokens", "--addr", node.http().url());

    assertThat(restored.err()).contains("Permissions are as of the backup.", "valid again");
    assertThat(readWith(revoked)).isEqualTo(200);
    assertThat(TestDirectories.filesContaining(Token.digestOf(revoked).toArray(), node.data))
        .isNotEmpty();
  }

  @Test
  void a_restore_suspends_principals_on_request_but_refuses_an_unknown_name() {
    String address = "--addr=" + node.http().url();

    Output refused = Output.of("init", "--from=" + backup, "--deny=oidc-dana", address);
    Output mistyped = Output.of("init", "--from=" + backup, "--deny=app:fierd", address);
    Output restored =
        Output.of(
            "init",
            "--from=" + backup,
            "--keep-tokens",
            "--deny=fired",
            "--deny-new=app:fierd",
            "--deny-new=app:operator",
            address);

    assertThat(refused.err()).contains("PRINCIPAL_UNKNOWN");
    assertThat(mistyped.err()).contains("PRINCIPAL_UNKNOWN", "--deny-new");
    assertThat(restored.out()).contains("application app:fired is denied");
    assertThat(restored.err())
        .contains("Did you mean the application app:fired?", "the token permits nothing");
    assertThat(readWith(revoked)).as(restored.err()).isEqualTo(403);
  }

  @Test
  void a_restore_does_not_serve_a_person_who_was_denied_under_the_wrong_subject_or_method() {
    String from = "--from=" + backup;
    String address = "--addr=" + node.http().url();
    String mistake = "--deny=auth/oidc/sub:oidc-erin";

    Output refused = Output.of("init", from, mistake, address);
    Output incomplete = Output.of("init", from, "--deny-new=auth/corp/sub:1", address);
    Output restored = Output.of("init", from, "--deny=auth/oidc/sub:1", address);

    assertThat(refused.err())
        .contains("PRINCIPAL_UNKNOWN", "the person oidc-erin (auth/oidc/sub:1)");
    assertThat(incomplete.err()).contains("PRINCIPAL_AMBIGUOUS", "auth/oidc/sub:1");
    assertThat(restored.out()).as(restored.err()).contains("oidc-erin (auth/oidc/sub:1) is denied");
    assertThat(signInAsErin(node)).isEqualTo(403);
  }

  @Test
  @Tag("faults")
  void a_restore_that_cannot_issue_a_token_still_reports_what_it_did() {
    node.initializeIfNeeded();
    node.awaitReady();
    String undo = directory.resolve("undo").toString();
    String address = "--addr=" + node.http().url();
    // A clock that keeps jumping is never trusted again, however long the restore takes.
    Runnable jump = () -> node.clockError = node.clockError.plusMinutes(1);
    jump.run();
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    try {
      var unused = timer.scheduleWithFixedDelay(jump, 1, 1, TimeUnit.SECONDS);

      Output restored =
          Output.of("restore", backup.toString(), "--yes", "--force", "--save", undo, address);

      assertThat(restored.err()).contains("The backup was restored", undo, "pawl token create");
    } finally {
      timer.shutdownNow();
    }
  }

  @Test
  void a_policy_can_grant_backups_and_nothing_else() throws IOException {
    assertThat(Output.of("init", "--addr", node.http().url(), Output.UNTIL_DEADLINE).err())
        .isEmpty();
    try (PawlClient reader = clientWith("reader", "*", "read");
        PawlClient job = clientWith("job", "sys/backup", "sudo")) {
      Path file = directory.resolve("taken");

      assertThatThrownBy(() -> reader.cluster().backup(file)).hasMessageContaining("NOT_PERMITTED");
      assertThat(job.cluster().backup(file).length()).isEqualTo(Files.size(file));
      assertThatThrownBy(() -> job.get("secret/app/db")).hasMessageContaining("NOT_PERMITTED");
      assertThatThrownBy(() -> job.cluster().takeSnapshot()).hasMessageContaining("NOT_PERMITTED");
    }
  }

  private PawlClient clientWith(String policy, String path, String capability) {
    String rules = "path \"%s\" { capabilities = [\"%s\"] }".formatted(path, capability);
    try (PawlClient operator = node.http().pawlClient()) {
      operator.vaultApi().write("sys/policies/acl/" + policy, Map.of("policy", rules));
    }
    String token =
        Output.of("token", "create", policy, "--policy", policy, "--addr", node.http().url())
            .out()
            .strip();
    return PawlClient.connect(
        ClientSettings.of(node.http().url()).withToken(token).withTimeout(Deadline.TIMEOUT));
  }

  /** MVStore discards its file after a crash, and a new cluster has no log to rebuild it from. */
  @Test
  void a_crash_before_the_first_log_entry_does_not_empty_the_restored_cluster() throws IOException {
    // The member cannot record its version, and so stops before it has opened its log.
    Path obstacle =
        Files.createDirectories(node.data.resolve("pawl.internal/version.pawl-tmp/obstacle"));
    assertThat(
            Output.of(
                    "init",
                    "--from",
                    backup.toString(),
                    "--keep-tokens",
                    "--addr",
                    node.http().url())
                .err())
        .contains("STORE_UNAVAILABLE");
    assertThat(node.awaitHalt().sentinel()).isEqualTo(StoreError.STORE_UNAVAILABLE);
    Files.delete(obstacle);
    Files.delete(node.memberDirectory().resolve("store-mvstore/pawl.closed"));

    node.start();

    assertThat(readWith(revoked)).isEqualTo(200);
  }
}
