// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.vault;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.server.Notes;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Rule;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The life cycle of mounts, on three members. */
final class MountApiTest {
  private static final String VISIBLE = "sys/internal/ui/mounts";

  private final InMemoryApi api = new InMemoryApi(List.of(Notes.FEATURE));
  private final Client operator = api.operator;

  private Client with(Rule... rules) {
    api.putPolicy("test", rules);
    return api.withToken(operator.post("auth/token/create", "policies", "test"));
  }

  @Test
  void a_new_mount_is_served_by_every_member_at_once_and_a_removed_one_by_none() {
    operator.post("sys/mounts/team", "type", "notes", "options", Map.of("version", 2)).expect(204);
    operator.race("POST", "team/note", "").forEach(reply -> reply.expect(204));

    operator.send("DELETE", "sys/mounts/team", "").expect(204);
    operator.race("POST", "team/note", "").forEach(reply -> reply.expect(404));
  }

  @Test
  void the_type_among_the_options_is_only_read_back() {
    Map<String, String> options = Map.of("version", "2", "type", "notes-v1");
    operator.post("sys/mounts/team", "type", "notes", "options", options).expect(204);
    operator.post("sys/mounts/team/tune", "description", "Team").expect(204);

    assertThat(operator.get("sys/mounts/team").field("options")).isEqualTo(options);
  }

  @Test
  void a_mount_is_also_described_at_the_top_level() {
    assertThat(operator.get("sys/mounts/secret").field("options.version")).isEqualTo("2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"notes", "notes-v2", "unversioned"})
  void an_unknown_version_is_refused(String type) {
    operator
        .post("sys/mounts/a", "type", type, "options", Map.of("version", 3))
        .expect(400, "version 3");
  }

  @ParameterizedTest
  @CsvSource({
    "mounts/secret, notes",
    "mounts/secret/inner, notes",
    "mounts/team, notes",
    "mounts/values, notes",
    "mounts/sys/x, notes",
    "mounts/auth, notes",
    "mounts/auth/x, badge",
    "mounts/x, badge",
    "mounts/x, pki",
    "mounts/a/../b, notes",
    "auth/token, badge",
    "auth/cert/x, badge",
    "auth/x, notes"
  })
  void nested_reserved_and_mismatched_mounts_are_refused(String path, String type) {
    operator.post("sys/mounts/team/notes", "type", "notes").expect(204);

    operator.post("sys/" + path, "type", type).expect(400);
  }

  @Test
  void tuning_changes_only_the_fields_that_are_given() {
    operator
        .post(
            "sys/auth/ci",
            "type",
            "badge",
            "description",
            "CI",
            "config",
            Map.of("max_lease_ttl", "2h"))
        .expect(204);

    operator
        .post("sys/mounts/auth/ci/tune", "default_lease_ttl", "1h", "max_lease_ttl", "")
        .expect(204);
    operator.post("sys/auth/ci/tune", "default_lease_ttl", "3h").expect(400);
    operator.post("sys/auth/ci/tune", "token_type", "batch").expect(400, "token_type");

    operator
        .get("sys/auth/ci/tune")
        .expect(200, "\"default_lease_ttl\":3600", "\"max_lease_ttl\":7200", "\"CI\"");
    operator.get("sys/auth").expect(200, "\"ci/\"", "\"token/\"", "auth_badge_");
    operator.get("sys/auth/other").expect(400, "No auth engine at other/");
  }

  @Test
  void settings_without_an_effect_are_read_back_after_other_changes() {
    operator
        .post("sys/auth/ci", "type", "badge", "config", Map.of("token_type", "service"))
        .expect(204);
    operator.post("sys/auth/ci/tune", "listing_visibility", "hidden").expect(204);
    operator.post("sys/auth/ci/tune", "description", "CI", "token_type", "").expect(204);
    operator.post("sys/mounts/team", "type", "notes-v2", "local", true).expect(204);
    operator.post("sys/mounts/team/tune", "description", "Team").expect(204);

    operator.get("sys/auth/ci/tune").expect(200, "\"service\"", "\"hidden\"");
    operator.get("sys/mounts/team").expect(200, "\"local\":true");

    operator.post("sys/auth/ci/tune", "token_type", "default-service").expect(204);
    operator.get("sys/auth/ci/tune").expect(200, "\"default-service\"", "\"hidden\"");
  }

  @Test
  void an_anonymous_caller_sees_only_advertised_login_methods_and_leaves_no_audit_record() {
    Client anonymous = api.anonymous("10.0.0.1");
    operator.post("sys/auth/ci", "type", "badge").expect(204);
    operator.post("sys/auth/sso", "type", "badge", "description", "Staff").expect(204);
    operator.post("sys/auth/sso/tune", "listing_visibility", "unauth").expect(204);
    operator.post("sys/mounts/secret/tune", "listing_visibility", "unauth").expect(204);
    int audited = api.auditLog().size();

    for (Reply reply : anonymous.race("GET", VISIBLE, "")) {
      assertThat(reply.field("data.auth"))
          .isEqualTo(Map.of("sso/", Map.of("type", "badge", "description", "Staff")));
      assertThat(reply.field("data.secret")).isEqualTo(Map.of());
    }
    assertThat(api.auditLog()).hasSize(audited);

    operator.post("sys/auth/sso/tune", "listing_visibility", "hidden").expect(204);
    assertThat(anonymous.get(VISIBLE).field("data.auth")).isEqualTo(Map.of());
  }

  @Test
  void a_token_also_sees_the_mounts_that_it_has_access_to() {
    operator.post("sys/mounts/team", "type", "notes-v2").expect(204);
    operator.post("sys/auth/ci", "type", "badge").expect(204);
    operator.post("sys/auth/other", "type", "badge").expect(204);

    Reply reply =
        with(Rule.of("team/data/a", Capability.READ), Rule.of("auth/ci/role/*", Capability.READ))
            .get(VISIBLE);

    assertThat(reply.field("data.secret.team/.options.version")).isEqualTo("2");
    assertThat(reply.field("data.auth.ci/.type")).isEqualTo("badge");
    assertThat(reply.body()).doesNotContain("secret/", "other/");
    api.withToken("wrong").get(VISIBLE).expect(403, "invalid token");
  }

  @Test
  void login_methods_are_enabled_and_disabled_only_with_sudo() {
    Client admin = with(Rule.of("sys/*", Capability.READ, Capability.UPDATE, Capability.DELETE));
    operator.post("sys/auth/ci", "type", "badge").expect(204);

    admin.post("sys/mounts/team", "type", "notes").expect(204);
    admin.get("sys/auth").expect(200);
    admin.get("sys/mounts/auth/ci").expect(200);
    admin.get("sys/auth/ci").expect(403, "`pawl access explain`");
    admin.post("sys/auth/other", "type", "badge").expect(403);
    admin.post("sys/auth/ci/tune").expect(403);
    admin.send("DELETE", "sys/auth/ci", "").expect(403);
    admin.send("DELETE", "sys/mounts/auth/ci", "").expect(400);

    with(Rule.of("sys/auth/ci", Capability.DELETE, Capability.SUDO))
        .send("DELETE", "sys/auth/ci", "")
        .expect(204);
  }

  @Test
  void a_login_at_a_disabled_method_says_how_to_enable_it() {
    operator.post("sys/auth/ci", "type", "badge").expect(204);
    operator.send("DELETE", "sys/auth/ci", "").expect(204);

    String error =
        api.anonymous("192.0.2.1")
            .post("auth/ci/login", "role_id", "r")
            .expect(403, "permission denied", "`pawl auth add`")
            .body();

    assertThat(error).doesNotContain("pawl access explain");
  }

  @Test
  void only_callers_with_access_to_a_mount_can_look_it_up() {
    operator.post("sys/mounts/team", "type", "notes").expect(204);
    Client client = with(Rule.of("team/a/*", Capability.READ));

    client.get("sys/internal/ui/mounts/team/b").expect(200);
    assertThat(client.get("sys/internal/ui/mounts/secret").expect(403))
        .isEqualTo(client.get("sys/internal/ui/mounts/none"));
  }

  @Test
  void an_unsupported_method_does_not_reveal_a_mount_to_an_anonymous_client() {
    Client anonymous = api.anonymous("10.0.0.1");

    assertThat(anonymous.get("secret/note").expect(403)).isEqualTo(anonymous.get("none/note"));
    operator.get("secret/note").expect(405);
  }

  @ParameterizedTest
  @ValueSource(strings = {"team/tune/", "team/%74une", "team%2Ftune"})
  void the_permission_to_tune_mounts_does_not_add_one(String path) {
    with(Rule.of("sys/mounts/+/tune", Capability.UPDATE))
        .post("sys/mounts/" + path, "type", "notes")
        .expect(400, "/tune");
  }

  @Test
  void terraform_sends_an_empty_list_as_one_empty_string() {
    operator.post("sys/mounts/secret/tune", "audit_non_hmac_request_keys", List.of("")).expect(204);
    operator
        .post("sys/mounts/secret/tune", "audit_non_hmac_request_keys", List.of("a"))
        .expect(400);
  }
}
