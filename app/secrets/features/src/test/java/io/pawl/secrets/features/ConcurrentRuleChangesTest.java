// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features;

import static io.pawl.secrets.features.TestFeatures.APPROLE;
import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.TestFeatures.LOGIN;
import static io.pawl.secrets.features.TestFeatures.TRANSIT;
import static io.pawl.secrets.server.state.policy.Capability.CREATE;
import static io.pawl.secrets.server.state.policy.Capability.READ;
import static io.pawl.secrets.server.state.policy.Capability.UPDATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.state.policy.Rule;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Races requests against changes to policies, mounts and roles (ADR 0070). */
final class ConcurrentRuleChangesTest {
  private static final String ROLE = "auth/approle/role/web";
  private static final String TENANT_ROLE = "auth/approle/role/tenant";

  /** A cluster with an application, and with a tenant that administers its own rules. */
  private abstract static class Fixture {
    final InMemoryApi api;
    final Client operator;
    final Client app;

    Fixture() {
      api = new InMemoryApi(List.of(KV, TRANSIT, LOGIN, APPROLE));
      operator = api.operator;
      operator.post("sys/mounts/team", "type", "kv-v2").expect(204);
      operator.post("sys/auth/approle", "type", "approle").expect(204);
      api.putPolicy("app", Rule.of("secret/*", CREATE, UPDATE), Rule.of("team/data/*", READ));
      operator.post(ROLE, "token_policies", "app").expect(204);
      app = api.withToken(operator.post("auth/token/create", "policies", List.of("app")));
      // Each member registers its epoch with its first write.
      app.race("PUT", "values/db", "first").forEach(reply -> reply.expect(204));
    }

    Reply put() {
      return app.send("PUT", "values/db", "second");
    }

    Supplier<Reply> login() {
      String roleId = operator.get(ROLE + "/role-id").text("data.role_id");
      String secretId = operator.post(ROLE + "/secret-id").text("data.secret_id");
      Client anonymous = api.anonymous("10.0.0.9");
      return () -> anonymous.post("auth/approle/login", "role_id", roleId, "secret_id", secretId);
    }
  }

  /** A change that a request depends on applies to it, even after it has been authorized. */
  @Nested
  final class RelevantChanges extends Fixture {

    /** Commits a change just before the request's proposal, which follows some read barriers. */
    Reply after(int barriers, Runnable change, Supplier<Reply> request) {
      api.advance(Duration.ofSeconds(1));
      AtomicInteger steps = new AtomicInteger();
      Runnable once =
          () -> {
            if (steps.getAndIncrement() == barriers) {
              change.run();
            }
          };
      return api.against(once, request);
    }

    @Test
    void a_write_is_denied_by_a_changed_policy() {
      after(0, () -> api.putPolicy("app", Rule.of("secret/*", READ)), this::put).expect(403);
    }

    @Test
    void a_write_is_denied_by_a_policy_that_did_not_exist() {
      Client client = api.withCertificate("billing");
      api.putPolicy("default", Rule.of("secret/*", UPDATE));

      after(
              0,
              () -> operator.send("DELETE", "access/app:billing?new=true", "").expect(200),
              () -> client.send("PUT", "values/db", "second"))
          .expect(403);
    }

    @Test
    void a_write_is_denied_once_its_token_is_revoked() {
      after(0, () -> app.post("auth/token/revoke-self").expect(204), this::put)
          .expect(401, "TOKEN_UNKNOWN");
    }

    @Test
    void a_write_obeys_the_new_settings_of_its_mount() {
      after(0, () -> operator.post("secret/config", "cas_required", true).expect(204), this::put)
          .expect(428, "CONDITION_REQUIRED");
    }

    @Test
    void a_write_goes_to_the_mount_that_replaced_its_own() {
      Runnable replace =
          () -> {
            operator.send("DELETE", "sys/mounts/team", "").expect(204);
            operator.post("sys/mounts/team", "type", "kv-v2").expect(204);
          };

      after(0, replace, () -> operator.post("team/metadata/db", "max_versions", 3)).expect(204);

      operator.get("team/metadata/db").expect(200);
    }

    @Test
    void a_login_gets_the_new_policies_of_its_role() {
      Reply issued = after(0, () -> operator.post(ROLE, "token_policies", "other"), login());

      assertThat(issued.field("auth.policies")).isEqualTo(List.of("default", "other"));
    }

    @Test
    void a_login_gets_the_new_ttl_of_its_mount() {
      Runnable tune = () -> operator.post("sys/auth/approle/tune", "default_lease_ttl", 60);

      assertThat(after(0, tune, login()).text("auth.lease_duration")).isEqualTo("60");
    }

    @Test
    void a_login_fails_with_a_replaced_role_id() {
      after(0, () -> operator.post(ROLE + "/role-id", "role_id", "new"), login()).expect(400);
    }

    @Test
    void no_concurrent_edit_of_a_role_is_lost() {
      after(
              1,
              () -> operator.post(ROLE, "token_ttl", 60),
              () -> operator.post(ROLE, "token_max_ttl", 90))
          .expect(204);

      operator.get(ROLE).expect(200, "\"token_ttl\":60", "\"token_max_ttl\":90");
    }

    @Test
    void no_concurrent_edit_of_a_mount_is_lost() {
      after(
              0,
              () -> operator.post("team/config", "max_versions", 3),
              () -> operator.post("team/config", "cas_required", true))
          .expect(204);

      operator.get("team/config").expect(200, "\"max_versions\":3", "\"cas_required\":true");
    }
  }

  @Nested
  final class WhileATenantKeepsChangingItsRules extends Fixture {
    private int round;

    WhileATenantKeepsChangingItsRules() {
      changeEveryKindOfRule();
    }

    private void changeEveryKindOfRule() {
      round++;
      operator.post("team/config", "max_versions", 1 + round % 100).expect(204);
      operator.post(TENANT_ROLE, "token_ttl", round).expect(204);
      api.putPolicy("tenant", Rule.of("team/" + round, READ));
      operator.post("sys/mounts/scratch", "type", "transit").expect(204);
      operator.send("DELETE", "sys/mounts/scratch", "").expect(204);
    }

    private void assertSucceeds(Supplier<Reply> request) {
      Reply reply = api.against(this::changeEveryKindOfRule, request);
      assertThat(reply.status()).as(reply.body()).isIn(200, 204);
    }

    @Test
    void other_clients_write_and_log_in() {
      assertSucceeds(this::put);
      assertSucceeds(login());
      assertSucceeds(() -> app.post("auth/token/renew-self"));
      assertSucceeds(() -> operator.post(ROLE, "token_ttl", 60));
      assertSucceeds(() -> operator.post("secret/config", "max_versions", 3));
    }

    @Test
    void its_mount_can_be_read() {
      operator.post("team/data/db", "data", Map.of("a", "b")).expect(200);

      assertSucceeds(() -> app.get("team/data/db"));
      assertSucceeds(() -> operator.get("team/config"));
    }

    @Test
    void everything_that_it_has_can_be_taken_away() {
      String secretId = operator.post(TENANT_ROLE + "/secret-id").text("data.secret_id");
      String token = operator.post("tokens", "name", "app:tenant", "operator", false).text("id");

      assertSucceeds(
          () ->
              operator.send(
                  "POST",
                  "access/app:tenant?mount=team",
                  "{\"level\": \"write\", \"prefix\": \"a/\"}"));
      assertSucceeds(() -> operator.send("DELETE", "access/app:tenant?mount=team&prefix=a/", ""));
      assertSucceeds(() -> operator.send("DELETE", "access/app:tenant", ""));
      assertSucceeds(() -> operator.send("DELETE", "tokens/" + token, ""));
      assertSucceeds(
          () -> operator.post(TENANT_ROLE + "/secret-id/destroy", "secret_id", secretId));
      assertSucceeds(() -> operator.send("DELETE", TENANT_ROLE, ""));
      assertSucceeds(() -> operator.post("sys/policies/acl/tenant", "policy", "# Nothing."));
      assertSucceeds(() -> operator.send("DELETE", "sys/policies/acl/tenant", ""));
      assertSucceeds(() -> operator.send("DELETE", "sys/mounts/team", ""));
    }
  }
}
