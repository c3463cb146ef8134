// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.approle;

import static io.pawl.secrets.features.TestFeatures.APPROLE;
import static io.pawl.secrets.features.TestFeatures.KV;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.TestFeatures;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.state.token.TokenTable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Role IDs, secret IDs and logins, through Vault's API and across three members. */
final class AppRoleApiTest {
  private static final String LOGIN = "auth/approle/login";
  private static final String WEB = "auth/approle/role/web";
  private static final String SECRET_ID = WEB + "/secret-id";
  private static final String INVALID = "invalid role or secret ID";

  private final InMemoryApi api = new InMemoryApi(List.of(KV, TestFeatures.LOGIN, APPROLE));
  private final Client operator = api.operator;
  private final Client app = api.anonymous("10.0.0.1");

  AppRoleApiTest() {
    enable();
  }

  private void enable() {
    operator.post("sys/auth/approle", "type", "approle").expect(204);
    operator.post(WEB, "role_id", "web-id").expect(204);
  }

  private String secretId(Object... fields) {
    return operator.post(SECRET_ID, fields).expect(200).text("data.secret_id");
  }

  private static String credentials(String roleId, String secretId) {
    return Json.write(Map.of("role_id", roleId, "secret_id", secretId));
  }

  private Reply logIn(String secretId) {
    return app.send("POST", LOGIN, credentials("web-id", secretId));
  }

  private State settledState() {
    api.advance(Duration.ofSeconds(1));
    return api.states().get(0);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void a_secret_id_raced_across_three_members_yields_one_token_per_use(int uses) {
    String secretId = secretId("num_uses", uses);
    long before = settledState().revision();

    List<Reply> replies = app.race("POST", LOGIN, credentials("web-id", secretId));

    State after = settledState();
    assertThat(after.revision()).as("A loser reached the log").isGreaterThan(before + uses);
    assertThat(TokenTable.list(after, Bytes.EMPTY, 10).items()).hasSize(uses);
    assertThat(replies)
        .filteredOn(reply -> reply.status() != 200)
        .hasSize(3 - uses)
        .containsOnly(logIn(secretId).expect(400, INVALID));
  }

  @Test
  void every_wrong_credential_gets_the_same_response_and_stays_out_of_the_log() {
    operator.post("auth/approle/role/other", "role_id", "other-id").expect(204);
    String valid = secretId();
    String expired = secretId("ttl", 1);
    long revision = settledState().revision();

    assertThat(
            List.of(
                app.send("POST", LOGIN, credentials("unknown", valid)),
                app.send("POST", LOGIN, credentials("other-id", valid)),
                logIn(""),
                logIn(expired)))
        .containsOnly(logIn("wrong").expect(400, INVALID));
    assertThat(settledState().revision()).isEqualTo(revision);
  }

  @Test
  void a_login_ignores_an_old_token_and_audits_no_credential() {
    String secretId = secretId();
    Reply issued =
        api.withToken("revoked").send("POST", LOGIN, credentials("web-id", secretId)).expect(200);

    assertThat(api.auditLog())
        .filteredOn(record -> record.operation().equals("login"))
        .hasSize(2)
        .allMatch(record -> record.principal().equals("auth/approle/web"))
        .allMatch(record -> record.resources().contains(issued.text("auth.accessor")));
    assertThat(api.auditLog().toString())
        .doesNotContain(secretId, "web-id", issued.text("auth.client_token"));
  }

  @Test
  void failed_logins_do_not_lock_out_their_role_or_their_address() {
    String valid = secretId();

    for (int i = 0; i < 200; i++) {
      api.anonymous("10.0.0.9")
          .race("POST", LOGIN, credentials("web-id", "guess-" + i))
          .forEach(reply -> reply.expect(400));
    }

    api.anonymous("10.0.0.9").send("POST", LOGIN, credentials("web-id", valid)).expect(200);
  }

  /** Each login goes to another member than the change before it. */
  @Test
  void a_member_that_lags_refuses_a_destroyed_secret_id_and_uses_the_current_role() {
    for (int i = 0; i < 10; i++) {
      String secretId = secretId();
      operator.post(WEB, "token_policies", "p" + i).expect(200);
      logIn(secretId).expect(200, "p" + i);
      operator.post(SECRET_ID + "/destroy", "secret_id", secretId).expect(204);
      logIn(secretId).expect(400, INVALID);
    }
  }

  @Test
  void a_role_id_can_be_replaced_but_not_shared() {
    String secretId = secretId();
    operator.post("auth/approle/role/other", "role_id", "web-id").expect(400, "Another role");

    operator.post(WEB + "/role-id", "role_id", "new-id").expect(204);

    logIn(secretId).expect(400, INVALID);
    app.send("POST", LOGIN, credentials("new-id", secretId)).expect(200);
    operator.post("auth/approle/role/other", "role_id", "web-id").expect(204);
  }

  @ParameterizedTest
  @CsvSource({"secret-id, secret_id", "secret-id-accessor, secret_id_accessor"})
  void a_secret_id_is_looked_up_and_destroyed(String endpoint, String field) {
    operator.post(WEB, "secret_id_ttl", "1h", "secret_id_num_uses", 5).expect(204);
    String other = secretId();
    Reply created = operator.post(SECRET_ID, "metadata", "{\"host\": \"a\", \"role_name\": \"x\"}");
    String secretId = created.text("data.secret_id");
    String accessor = created.text("data.secret_id_accessor");
    String path = WEB + "/" + endpoint;
    Object[] reference = {field, created.text("data." + field)};

    assertThat(logIn(secretId).field("auth.metadata"))
        .isEqualTo(Map.of("host", "a", "role_name", "web"));
    operator.send("LIST", SECRET_ID, "").expect(200, accessor);
    assertThat(operator.post(path + "/lookup", reference).field("data"))
        .asInstanceOf(InstanceOfAssertFactories.MAP)
        .containsEntry("secret_id_accessor", accessor)
        .containsEntry("secret_id_ttl", 3600L)
        .containsEntry("secret_id_num_uses", 4L);

    operator.post(path + "/destroy", reference).expect(204);
    operator.post(path + "/destroy", reference).expect(field.equals("secret_id") ? 200 : 404);

    operator.post(path + "/lookup", reference).expect(field.equals("secret_id") ? 204 : 404);
    logIn(secretId).expect(400, INVALID);
    logIn(other).expect(200);
  }

  @ParameterizedTest
  @CsvSource({"secret-id, secret_id", "secret-id-accessor, secret_id_accessor"})
  void a_trailing_newline_does_not_keep_a_secret_id_from_being_destroyed(
      String endpoint, String field) {
    Reply created = operator.post(SECRET_ID);

    operator
        .post(WEB + "/" + endpoint + "/destroy", field, created.text("data." + field) + "\n")
        .expect(204);

    logIn(created.text("data.secret_id")).expect(400, INVALID);
  }

  @Test
  void a_request_that_misses_a_secret_id_says_so() {
    String other = "auth/approle/role/other";
    operator.post(other).expect(204);
    Reply created = operator.post(SECRET_ID);
    String secretId = created.text("data.secret_id");
    String accessor = created.text("data.secret_id_accessor");

    operator
        .post(other + "/secret-id-accessor/destroy", "secret_id_accessor", accessor)
        .expect(404, "Nothing was destroyed");
    operator
        .post(other + "/secret-id/destroy", "secret_id", secretId)
        .expect(200, "Nothing was destroyed");
    operator
        .post("auth/token/revoke-accessor", "accessor", accessor)
        .expect(200, "nothing was revoked", "secret-id-accessor/destroy");

    logIn(secretId).expect(200);
  }

  @Test
  void a_secret_id_can_only_tighten_the_limits_of_its_role() {
    operator.post(WEB, "secret_id_ttl", 60, "secret_id_num_uses", 2).expect(204);

    operator.post(SECRET_ID, "ttl", 61).expect(400, "secret_id_ttl");
    operator.post(SECRET_ID, "num_uses", 3).expect(400, "secret_id_num_uses");
    operator.post(SECRET_ID, "cidr_list", "10.0.0.0/8").expect(400, "cidr_list");
    operator.post(SECRET_ID, "metadata", Map.of("a", "x".repeat(1024))).expect(400, "metadata");
    operator
        .post(SECRET_ID, "ttl", 0, "num_uses", 0)
        .expect(200, "\"secret_id_ttl\":60", "\"secret_id_num_uses\":2");
  }

  @Test
  void a_recreated_role_does_not_revive_its_secret_ids() {
    String old = secretId();
    operator.send("DELETE", WEB, "").expect(204);
    operator.post(WEB, "role_id", "web-id").expect(204);
    String fresh = secretId();

    logIn(old).expect(400, INVALID);
    api.runJobs();
    logIn(fresh).expect(200);
  }

  @Test
  void disabling_the_method_ends_its_tokens_roles_and_secret_ids() {
    String secretId = secretId();
    Client client = api.withToken(logIn(secretId));

    operator.send("DELETE", "sys/auth/approle", "").expect(204);
    logIn(secretId).expect(403);
    enable();

    client.get("auth/token/lookup-self").expect(403, "invalid token");
    logIn(secretId).expect(400, INVALID);
  }

  @Test
  void the_leader_sweeps_expired_secret_ids() {
    secretId("ttl", 1);
    String accessor = operator.post(SECRET_ID).text("data.secret_id_accessor");

    api.runJobs();

    assertThat(operator.send("LIST", SECRET_ID, "").field("data.keys"))
        .isEqualTo(List.of(accessor));
  }
}
