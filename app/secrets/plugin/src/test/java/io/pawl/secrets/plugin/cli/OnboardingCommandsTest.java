// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.cli.Output;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.features.login.io.TestProvider;
import io.pawl.secrets.features.oidc.TestOpenIdProvider;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Configures a node with the CLI, and logs in to it. Without a token, a caller is an operator. */
final class OnboardingCommandsTest {
  private static TestNode node;

  @TempDir private Path home;

  @BeforeAll
  static void startNode(@TempDir Path directory) {
    node = new TestNode(directory).start();
  }

  @AfterAll
  static void stopNode() {
    node.close();
  }

  private static String[] arguments(String command) {
    String address =
        command.contains("--addr")
            ? ""
            : " --addr=%s %s".formatted(node.http().url(), Output.UNTIL_DEADLINE);
    return Splitter.on(' ').splitToStream(command + address).toArray(String[]::new);
  }

  @CanIgnoreReturnValue
  private static String operator(String command) {
    return operator(command, "");
  }

  @CanIgnoreReturnValue
  private static String operator(String command, String input) {
    Output output = Output.withInput(input, arguments(command));
    assertThat(output.code()).as(output.err()).isZero();
    return output.out().strip();
  }

  private Output user(String command) {
    return user(command, "");
  }

  private Output user(String command, String input) {
    return Output.run(Optional.of(home), input, new ByteArrayOutputStream(), arguments(command));
  }

  @CanIgnoreReturnValue
  private String logInAs(String name) {
    String token = operator("token create " + name);
    assertThat(user("login token", token + "\n").out())
        .startsWith("Logged in.")
        .doesNotContain(token);
    return token;
  }

  private static String tokenId(String name) {
    List<String> rows = operator("token list " + name).lines().skip(1).toList();
    assertThat(rows).hasSize(1);
    return Splitter.on(' ').splitToList(rows.get(0)).get(0);
  }

  @Test
  void a_person_signs_in_and_has_the_policies_of_a_group() throws IOException {
    int port = TestHttpClient.freePort();
    operator("auth add oidc");
    operator(
        "role put oidc/people user_claim=sub groups_claim=groups allowed_redirect_uris=http://localhost:%s/oidc/callback"
            .formatted(port));
    operator("policy put billing", "path \"secret/data/*\" { capabilities = [\"read\"] }");
    operator("group put team --policy billing --alias developers");
    operator("group put team --alias developers");

    try (TestProvider server = new TestProvider(home)) {
      TestOpenIdProvider provider = new TestOpenIdProvider(server);
      operator("api post auth/oidc/config", Json.write(provider.config()));
      signIn(provider, port);
    }

    assertThat(user("status").out())
        .contains("serving", "oidc-dana", "billing (from a group)", "expires at");
    assertThat(operator("access explain %s secret/a".formatted(tokenId("DANA"))))
        .contains("(from billing through group team)");
    operator("group delete team");
    assertThat(user("get secret/a").err()).startsWith("NOT_PERMITTED: ");
  }

  private void signIn(TestOpenIdProvider provider, int port) {
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    String[] command = arguments("login --no-browser --port " + port);
    CompletableFuture<Output> login =
        CompletableFuture.supplyAsync(() -> Output.run(Optional.of(home), "", err, command));
    Deadline.await(() -> err.size() > 0);
    String query =
        provider
            .authorize(URI.create(err.toString(UTF_8).replace("Sign in at", "").strip()))
            .getRawQuery();

    assertThat(node.http().get("/v1/auth/oidc/oidc/callback?" + query).statusCode())
        .as("without the client's nonce")
        .isEqualTo(400);
    assertThat(new TestHttpClient(port, null).get("/oidc/callback?" + query).statusCode())
        .isEqualTo(200);
    assertThat(Deadline.join(login).code()).as(err.toString(UTF_8)).isZero();
  }

  @Test
  void a_saved_token_is_private_and_goes_only_to_its_own_addresses() throws IOException {
    logInAs("erin");
    String other = "http://localhost:" + node.port();

    assertThat(Files.getPosixFilePermissions(home.resolve(".pawl-tokens")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    assertThat(user("status").out()).contains("erin");
    for (String addresses : List.of(other, node.http().url() + "," + other)) {
      assertThat(user("status --addr=%s %s".formatted(addresses, Output.UNTIL_DEADLINE)).out())
          .containsPattern("Token: +none");
    }
  }

  @Test
  void logging_out_revokes_the_token() {
    String token = logInAs("frank");

    assertThat(user("logout").out()).contains("revoked");

    assertThat(user("login token", token).err()).startsWith("TOKEN_UNKNOWN: ");
    assertThat(home.resolve(".pawl-tokens")).content().doesNotContain(token);
  }

  @Test
  void logging_out_deletes_a_token_that_cannot_be_revoked() {
    logInAs("grace");
    operator("token revoke " + tokenId("grace"));
    assertThat(user("status").err()).contains("`pawl login`");
    assertThat(user("get secret/a").err()).contains("`pawl login`");
    assertThat(user("logout").out()).contains("no longer valid");

    logInAs("heidi");
    operator("deny heidi");
    assertThat(user("logout").err()).contains("may not revoke itself");
    assertThat(user("logout").err()).contains("No token is saved");
  }

  @Test
  void logging_out_keeps_the_token_while_the_cluster_is_unreachable() throws IOException {
    Path file = Files.writeString(home.resolve(".pawl-tokens"), "http\\://127.0.0.1\\:1=pawl_kept");

    assertThat(user("logout --addr=http://127.0.0.1:1 --timeout=0.1").err())
        .startsWith("NO_LEADER: ");
    assertThat(file).content().contains("pawl_kept");
  }

  @Test
  void an_approle_at_a_nested_path_logs_in() throws IOException {
    Path policies = Files.writeString(home.resolve("policies"), "a,b\n");
    operator("auth add approle --path ci/jobs description=Builds max_lease_ttl=1h");
    operator("role put auth/ci/jobs/web token_policies=@" + policies);
    String login = "login approle --path ci/jobs/ --role " + operator("role id ci/jobs/web");

    assertThat(user(login, operator("role secret-id ci/jobs/web")).code()).isZero();

    assertThat(user("status").out()).contains("a, b, default");
    assertThat(operator("auth tune ci/jobs")).contains("Builds", "3600");
    assertThat(operator("role list ci/jobs")).isEqualTo("web");
    assertThat(operator("role get ci/jobs/web")).contains("[\"a\",\"b\"]");
    assertThat(user("auth remove ci/jobs").err()).contains("--yes");
    operator("auth remove ci/jobs --yes");
    assertThat(user("status").err()).startsWith("TOKEN_UNKNOWN: ");
  }

  @Test
  void configuring_a_version_1_mount_does_not_overwrite_a_value() {
    operator("mount add kv-v1 --path old");

    assertThat(user("mount config old max_versions=2").err()).contains("not a kv-v2 mount");
    assertThat(operator("list old/")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "policy delete typo, POLICY_UNKNOWN",
    "mount remove typo --yes, MOUNT_UNKNOWN",
    "auth remove typo --yes, LOGIN_METHOD_UNKNOWN",
    "role delete approle/typo, ROLE_UNKNOWN",
    "group delete typo, GROUP_UNKNOWN",
    "group put a --alias b --method typo, LOGIN_METHOD_UNKNOWN",
    "transit delete typo, TRANSIT_KEY_UNKNOWN",
    "login --path typo, LOGIN_METHOD_UNKNOWN",
    "deny typo, PRINCIPAL_UNKNOWN",
    "role put typo/web, MOUNT_UNKNOWN",
    "role list typo, MOUNT_UNKNOWN",
    "transit create a --mount typo, MOUNT_UNKNOWN",
    "transit list --mount typo, MOUNT_UNKNOWN",
  })
  void a_misspelled_name_is_an_error(String command, String sentinel) {
    assertThat(user(command).err()).startsWith(sentinel);
  }

  @Test
  void removing_a_mount_requires_confirmation() {
    operator("mount add transit --path doomed");

    assertThat(user("mount remove doomed").code()).isEqualTo(2);
    assertThat(operator("transit list --mount doomed")).isEmpty();

    operator("mount remove doomed --yes");
    assertThat(operator("mount list")).doesNotContain("doomed");
  }

  @Test
  void an_application_is_explained_by_its_token() {
    operator("token create judy --policy billing");

    assertThat(user("access explain judy secret/a").out()).contains("billing", tokenId("judy"));
    assertThat(user("access explain %s secret/a".formatted(tokenId("judy"))).err()).isEmpty();
  }

  @Test
  void a_repeated_or_malformed_field_is_rejected() {
    assertThat(user("role put a/b ttl=1 ttl=2").err()).startsWith("ttl is repeated.");
    assertThat(user("role put a/b s3cret").err()).contains("FIELD=VALUE").doesNotContain("s3cret");
  }

  @Test
  void a_policy_cannot_control_the_terminal() {
    operator("policy put sly", "#\033[8m\ra\r\n#\tb\n");

    assertThat(operator("policy get sly")).isEqualTo("# [8m a\r\n#\tb");
  }

  @Test
  void the_api_command_upgrades_and_removes_a_mount() {
    operator("mount add kv-v1 --path raw");

    operator("api post sys/mounts/raw/tune", "{\"options\": {\"version\": 2}}");
    assertThat(operator("mount list")).containsPattern("raw/ +kv-v2");

    operator("api delete /v1/sys/mounts/raw");
    assertThat(operator("mount list")).doesNotContain("raw/");
  }

  @Test
  void the_api_command_prints_a_token_that_it_creates() {
    assertThat(operator("api post auth/token/create", "{\"policies\": [\"default\"]}"))
        .contains("\"client_token\":\"pawl_");
  }

  @Test
  void a_certificate_name_can_be_denied_with_its_qualified_name() {
    assertThat(user("deny ivan").err()).contains("app:NAME");
    assertThat(user("deny app:ivan").err()).contains("PRINCIPAL_UNKNOWN", "`pawl deny --new`");

    operator("deny --new app:ivan");

    assertThat(operator("access list ivan")).contains("DENIED");
  }

  @Test
  void a_group_whose_alias_is_taken_is_reported_as_stored() {
    operator("auth add jwt --path taken");
    operator("group put first --alias team --method taken");

    assertThat(user("group put second --alias team --method taken").err())
        .contains("The group was stored", "Another group");
  }

  @Test
  void a_failed_change_of_alias_does_not_give_the_new_policies_to_the_old_members() {
    operator("auth add jwt --path moved");
    operator("group put holder --alias admins --method moved");
    assertThat(user("group put mover --policy typo --alias interns --method moved").err())
        .contains("Policy \"typo\" does not exist");

    assertThat(user("group put mover --policy admin --alias admins --method moved").err())
        .contains("may have no members");

    assertThat(operator("group list")).doesNotContain("interns");
  }

  @Test
  void operators_keep_their_alias_until_it_is_replaced() {
    operator("auth add jwt --path kept");
    operator("group put rival --alias taken --method kept");
    operator("group put operators --policy root --alias on-call --method kept");

    assertThat(user("group put operators --policy root --alias taken --method kept").err())
        .contains("Another group");
    assertThat(operator("group list")).contains("on-call");
  }

  @Test
  void a_developer_lists_only_the_mounts_that_a_policy_grants() {
    operator("mount add kv-v2 --path granted");
    operator("mount add kv-v2 --path withheld");
    operator("policy put developer", "path \"granted/data/*\" { capabilities = [\"read\"] }");
    assertThat(user("login token", operator("token create dev --policy developer")).code())
        .isZero();

    assertThat(user("mount list").out())
        .containsPattern("granted/ +kv-v2")
        .doesNotContain("withheld");
  }

  @Test
  void the_servers_warnings_go_to_standard_error() {
    operator("auth add approle --path warned");

    assertThat(user("role put warned/web token_policies=typo token_ttl=90d"))
        .returns(0, Output::code)
        .returns("stored: auth/warned/role/web\n", Output::out)
        .extracting(Output::err)
        .asString()
        .contains("Policy \"typo\" does not exist", "TTL of 2160h", "capped at 768h");
  }
}
