// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.http.vault;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.api.ValueApi;
import io.pawl.app.features.kv.state.ValueChange.Condition;
import io.pawl.app.features.kv.state.ValueChange.Put;
import io.pawl.app.features.kv.state.ValueHistory;
import io.pawl.app.features.kv.state.ValueName;
import io.pawl.app.features.kv.state.ValueTable;
import io.pawl.app.features.kv.state.ValueVersion;
import io.pawl.app.features.kv.state.Write;
import io.pawl.app.server.http.InMemoryApi;
import io.pawl.app.server.http.InMemoryApi.Client;
import io.pawl.app.server.http.InMemoryApi.Reply;
import io.pawl.app.server.state.mount.MountChange;
import io.pawl.app.server.state.mount.MountTable;
import io.pawl.app.server.state.policy.Capability;
import io.pawl.app.server.state.policy.Rule;
import io.pawl.app.state.model.Tables;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The life cycle of mounts, on three members. */
final class MountApiTest {
  private static final String VISIBLE = "sys/internal/ui/mounts";

  private final InMemoryApi api = new InMemoryApi();
  private final Client operator = api.operator;

  private Client with(Rule... rules) {
    api.putPolicy("test", rules);
    return api.withToken(operator.post("auth/token/create", "policies", "test"));
  }

  @Test
  void a_new_mount_is_served_by_every_member_at_once() {
    operator.post("sys/mounts/team/kv", "type", "kv", "options", Map.of("version", 2)).expect(204);

    operator.race("PUT", "values/a?mount=team/kv", "x").forEach(reply -> reply.expect(204));
    operator.get("team/kv/data/a").expect(200, "\"value\":\"x\"", "\"version\":3");
    operator.get("values/a").expect(404);
    operator.get("sys/mounts").expect(200, "\"secret/\"", "\"team/kv/\"");
    operator
        .get("sys/internal/ui/mounts/team/kv/a")
        .expect(200, "\"path\":\"team/kv/\"", "\"version\":\"2\"");
  }

  @Test
  void generic_is_the_former_name_of_kv() {
    operator.post("sys/mounts/old", "type", "generic").expect(204);

    operator.get("sys/mounts/old").expect(200, "\"type\":\"kv\"", "\"version\":\"1\"");
  }

  @Test
  void a_mount_is_also_described_at_the_top_level() {
    assertThat(operator.get("sys/mounts/secret").field("options.version")).isEqualTo("2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"kv", "kv-v2", "transit"})
  void an_unknown_version_is_refused(String type) {
    operator
        .post("sys/mounts/a", "type", type, "options", Map.of("version", 3))
        .expect(400, "version 3");
  }

  @ParameterizedTest
  @CsvSource({
    "mounts/secret, kv",
    "mounts/secret/inner, kv",
    "mounts/team, kv",
    "mounts/values, kv",
    "mounts/sys/x, kv",
    "mounts/auth, kv",
    "mounts/auth/x, approle",
    "mounts/x, approle",
    "mounts/x, pki",
    "mounts/a/../b, kv",
    "auth/token, jwt",
    "auth/cert/x, jwt",
    "auth/x, kv"
  })
  void nested_reserved_and_mismatched_mounts_are_refused(String path, String type) {
    operator.post("sys/mounts/team/kv", "type", "kv").expect(204);

    operator.post("sys/" + path, "type", type).expect(400);
  }

  @Test
  void a_mount_at_the_same_path_starts_empty_and_the_old_data_is_swept() {
    List<ValueApi.Change> changes =
        IntStream.rangeClosed(0, MountChange.Sweep.MAX_KEYS)
            .mapToObj(i -> ValueApi.Change.put("v" + i, "x"))
            .toList();
    operator.post("transactions", "changes", changes).expect(200);

    operator.send("DELETE", "sys/mounts/secret", "").expect(204);
    operator.race("PUT", "values/v0", "x").forEach(reply -> reply.expect(404, "MOUNT_UNKNOWN"));
    operator.post("sys/mounts/secret", "type", "kv-v2").expect(204);
    operator.race("GET", "values/v0", "").forEach(reply -> reply.expect(404, "VALUE_UNKNOWN"));
    operator.get("changes?after=1").expect(410);
    operator.send("PUT", "values/v1", "new").expect(204);
    api.runJobs();

    operator.get("values/v1").expect(200, "new");
    for (State state : api.states()) {
      assertThat(ValueTable.listAll(state, Optional.empty(), 1000).items()).hasSize(1);
      assertThat(Tables.valueVersionsByKey(state).values()).containsExactly(1L);
      assertThat(MountChange.Sweep.next(state)).isEmpty();
    }
  }

  @Test
  void tuning_changes_only_the_fields_that_are_given() {
    operator
        .post(
            "sys/auth/ci",
            "type",
            "jwt",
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
    operator.get("sys/auth").expect(200, "\"ci/\"", "\"token/\"", "auth_jwt_");
    operator.get("sys/auth/other").expect(400, "No auth engine at other/");
  }

  @Test
  void settings_without_an_effect_are_read_back_after_other_changes() {
    operator
        .post("sys/auth/ci", "type", "jwt", "config", Map.of("token_type", "service"))
        .expect(204);
    operator.post("sys/auth/ci/tune", "listing_visibility", "hidden").expect(204);
    operator.post("sys/auth/ci/tune", "description", "CI", "token_type", "").expect(204);
    operator.post("sys/mounts/team", "type", "kv-v2", "local", true).expect(204);
    operator.post("team/config", "max_versions", 3).expect(204);

    operator.get("sys/auth/ci/tune").expect(200, "\"service\"", "\"hidden\"");
    operator.get("sys/mounts/team").expect(200, "\"local\":true");

    operator.post("sys/auth/ci/tune", "token_type", "default-service").expect(204);
    operator.get("sys/auth/ci/tune").expect(200, "\"default-service\"", "\"hidden\"");
  }

  @Test
  void cluster_version_1_drops_those_settings_and_refuses_to_advertise() {
    Client old = new InMemoryApi(ClusterVersion.INITIAL).operator;

    old.post("sys/auth/ci", "type", "jwt", "local", true).expect(204);
    old.post("sys/auth/ci/tune", "token_type", "service", "listing_visibility", "hidden")
        .expect(204);

    old.get("sys/auth/ci/tune").expect(200, "default-service");
    old.post("sys/auth/ci/tune", "listing_visibility", "unauth").expect(400, "pawl upgrade");
  }

  @Test
  void an_anonymous_caller_sees_only_advertised_login_methods_and_leaves_no_audit_record() {
    Client anonymous = api.anonymous("10.0.0.1");
    operator.post("sys/auth/ci", "type", "jwt").expect(204);
    operator.post("sys/auth/sso", "type", "oidc", "description", "Staff").expect(204);
    operator.post("sys/auth/sso/tune", "listing_visibility", "unauth").expect(204);
    operator.post("sys/mounts/secret/tune", "listing_visibility", "unauth").expect(204);
    int audited = api.auditLog().size();

    for (Reply reply : anonymous.race("GET", VISIBLE, "")) {
      assertThat(reply.field("data.auth"))
          .isEqualTo(Map.of("sso/", Map.of("type", "oidc", "description", "Staff")));
      assertThat(reply.field("data.secret")).isEqualTo(Map.of());
    }
    assertThat(api.auditLog()).hasSize(audited);

    operator.post("sys/auth/sso/tune", "listing_visibility", "hidden").expect(204);
    assertThat(anonymous.get(VISIBLE).field("data.auth")).isEqualTo(Map.of());
  }

  @Test
  void a_token_also_sees_the_mounts_that_it_has_access_to() {
    operator.post("sys/mounts/team", "type", "kv-v2").expect(204);
    operator.post("sys/auth/ci", "type", "jwt").expect(204);
    operator.post("sys/auth/other", "type", "jwt").expect(204);

    Reply reply =
        with(Rule.of("team/data/a", Capability.READ), Rule.of("auth/ci/role/*", Capability.READ))
            .get(VISIBLE);

    assertThat(reply.field("data.secret.team/.options.version")).isEqualTo("2");
    assertThat(reply.field("data.auth.ci/.type")).isEqualTo("jwt");
    assertThat(reply.body()).doesNotContain("secret/", "other/");
    api.withToken("wrong").get(VISIBLE).expect(403, "invalid token");
  }

  @Test
  void login_methods_are_enabled_and_disabled_only_with_sudo() {
    Client admin = with(Rule.of("sys/*", Capability.READ, Capability.UPDATE, Capability.DELETE));
    operator.post("sys/auth/ci", "type", "jwt").expect(204);

    admin.post("sys/mounts/team", "type", "kv").expect(204);
    admin.get("sys/auth").expect(200);
    admin.get("sys/mounts/auth/ci").expect(200);
    admin.get("sys/auth/ci").expect(403);
    admin.post("sys/auth/other", "type", "jwt").expect(403);
    admin.post("sys/auth/ci/tune").expect(403);
    admin.send("DELETE", "sys/auth/ci", "").expect(403);
    admin.send("DELETE", "sys/mounts/auth/ci", "").expect(400);

    with(Rule.of("sys/auth/ci", Capability.DELETE, Capability.SUDO))
        .send("DELETE", "sys/auth/ci", "")
        .expect(204);
  }

  @Test
  void a_login_at_a_disabled_method_says_how_to_enable_it() {
    operator.post("sys/auth/ci", "type", "approle").expect(204);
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
    operator.post("sys/mounts/team", "type", "kv").expect(204);
    Client client = with(Rule.of("team/a/*", Capability.READ));

    client.get("sys/internal/ui/mounts/team/b").expect(200);
    assertThat(client.get("sys/internal/ui/mounts/secret").expect(403))
        .isEqualTo(client.get("sys/internal/ui/mounts/none"));
  }

  @Test
  void an_unsupported_method_does_not_reveal_a_mount_to_an_anonymous_client() {
    Client anonymous = api.anonymous("10.0.0.1");

    assertThat(anonymous.get("secret/destroy/a").expect(403))
        .isEqualTo(anonymous.get("none/destroy/a"));
    operator.get("secret/destroy/a").expect(405);
  }

  @ParameterizedTest
  @ValueSource(strings = {"team/tune/", "team/%74une", "team%2Ftune"})
  void the_permission_to_tune_mounts_does_not_add_one(String path) {
    with(Rule.of("sys/mounts/+/tune", Capability.UPDATE))
        .post("sys/mounts/" + path, "type", "kv")
        .expect(400, "/tune");
  }

  @Test
  void no_api_for_values_reaches_into_a_login_method() {
    operator.post("sys/auth/k8s", "type", "kubernetes").expect(204);

    for (String path : List.of("values/a", "values", "changes")) {
      operator.get(path + "?mount=auth/k8s").expect(404, "MOUNT_UNKNOWN");
    }
    operator.get("auth/k8s/data/a").expect(404, "no handler for route");
  }

  @Test
  void an_envelope_cannot_be_moved_to_another_mount() {
    operator.post("sys/mounts/team", "type", "kv").expect(204);
    operator.send("PUT", "values/a", "x").expect(204);
    api.advance(Duration.ofSeconds(1));
    State state = api.states().get(0);
    ValueName source = new ValueName("a");
    ValueVersion version =
        ValueTable.history(state, source).flatMap(ValueHistory::current).orElseThrow();
    ValueName target = new ValueName(MountTable.get(state, "team/").orElseThrow().id(), "a");
    Bytes envelope = ValueTable.envelope(state, source, version).orElseThrow();

    api.commit(List.of(new Write(1, List.of(new Put(target, Condition.NONE, "", envelope)))));

    assertThat(operator.get("values/a?mount=team").body()).contains("INTEGRITY");
  }

  @Test
  void terraform_sends_an_empty_list_as_one_empty_string() {
    operator.post("sys/mounts/secret/tune", "audit_non_hmac_request_keys", List.of("")).expect(204);
    operator
        .post("sys/mounts/secret/tune", "audit_non_hmac_request_keys", List.of("a"))
        .expect(400);
  }
}
