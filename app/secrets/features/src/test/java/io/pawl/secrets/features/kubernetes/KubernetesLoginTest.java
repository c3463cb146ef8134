// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kubernetes;

import static io.pawl.secrets.features.TestFeatures.KUBERNETES;
import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.TestFeatures.LOGIN;
import static io.pawl.secrets.features.login.io.TestProvider.TOKEN_REVIEWS;
import static io.pawl.secrets.features.login.io.TestProvider.reply;
import static io.pawl.secrets.features.login.io.TestProvider.reviewed;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.machine.Priority;
import io.pawl.domain.machine.State;
import io.pawl.secrets.features.SynchronousProviders;
import io.pawl.secrets.features.login.io.TestProvider;
import io.pawl.secrets.features.login.state.Endpoint;
import io.pawl.secrets.features.state.model.Tables;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
@SuppressWarnings("NullAway.Init")
class KubernetesLoginTest {
  private static final String JWT = "header.payload.signature";
  private static final String REVIEWER = "the-reviewer-token";
  private static final String BILLING = "system:serviceaccount:shop-eu:billing";

  private static TestProvider cluster;

  private final SynchronousProviders providers = new SynchronousProviders();
  private final InMemoryApi api =
      new InMemoryApi(List.of(providers.asFeature(), KV, LOGIN, KUBERNETES));
  private final Client operator = api.operator;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    cluster = new TestProvider(directory);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void enable() {
    cluster.reset();
    cluster.on(TOKEN_REVIEWS, reviewed(BILLING, "pawl"));
    operator.post("sys/auth/prod", "type", "kubernetes").expect(204);
    configure("", REVIEWER + "\n");
    operator
        .post(
            "auth/prod/role/billing",
            "bound_service_account_names",
            "billing,ledger",
            "bound_service_account_namespaces",
            "shop-*",
            "audience",
            "pawl")
        .expect(204);
  }

  private void configure(String path, String reviewer) {
    Endpoint server = cluster.endpoint(path);
    operator
        .post(
            "auth/prod/config",
            "kubernetes_host",
            server.url(),
            "kubernetes_ca_cert",
            server.caPem(),
            "token_reviewer_jwt",
            reviewer)
        .expect(204);
  }

  private Reply login() {
    return api.withToken("expired").post("auth/prod/login", "role", "billing", "jwt", JWT);
  }

  private String authorizationOfALogin() {
    login().expect(200);
    return requireNonNull(Iterables.getLast(cluster.requests)).authorization();
  }

  private long storedSecrets() {
    api.advance(Duration.ofSeconds(1));
    return Tables.valueVersionsByKey(api.states().get(0)).values().stream()
        .mapToLong(it -> it)
        .sum();
  }

  @Test
  void a_full_store_admits_a_login() {
    login().expect(200);

    assertThat(requireNonNull(Iterables.getLast(api.proposals())).command().priority())
        .isEqualTo(Priority.CREDENTIAL);
  }

  @Test
  void the_role_decides_on_the_account_that_the_cluster_reports() {
    assertThat(login().expect(200).field("auth.metadata"))
        .isEqualTo(
            Map.of(
                "role",
                "billing",
                "service_account_name",
                "billing",
                "service_account_namespace",
                "shop-eu",
                "service_account_uid",
                "uid-1"));

    cluster.on(TOKEN_REVIEWS, reviewed(BILLING + "2", "pawl"));
    login().expect(403, "service account name not authorized");
    cluster.on(TOKEN_REVIEWS, reviewed("system:serviceaccount:shop:billing", "pawl"));
    login().expect(403, "namespace not authorized");
    cluster.on(TOKEN_REVIEWS, reviewed(BILLING, "other"));
    login().expect(403, "permission denied");
    operator.send("DELETE", "auth/prod/role/billing", "").expect(204);
    login().expect(400, "invalid role name");
  }

  @Test
  void an_outage_is_not_a_failed_login() {
    cluster.on(TOKEN_REVIEWS, reply(500, ""));
    for (int i = 0; i < 40; i++) {
      login().expect(503, "PROVIDER_UNAVAILABLE", "Retry");
    }

    cluster.on(TOKEN_REVIEWS, reviewed(BILLING, "pawl"));
    login().expect(200);
  }

  @Test
  void the_reviewer_token_is_never_returned_and_survives_key_rotation() {
    Reply config = operator.get("auth/prod/config");
    assertThat(config.field("data.token_reviewer_jwt_set")).isEqualTo(true);
    assertThat(config.body() + api.auditLog()).doesNotContain(REVIEWER);
    assertThat(operator.get("values").expect(200).body()).doesNotContain("reviewer");

    operator.post("keys", "purpose", "storage").expect(200);
    api.runJobs();
    State state = api.states().get(0);
    assertThat(Tables.valueVersionsByKey(state))
        .containsOnlyKeys(KeyTable.activeStorageKey(state).orElseThrow());
    assertThat(authorizationOfALogin()).isEqualTo("Bearer " + REVIEWER);
  }

  @Test
  void a_new_configuration_discards_the_earlier_reviewer_token() {
    cluster.on("/other" + TOKEN_REVIEWS, reviewed(BILLING, "pawl"));

    configure("", "replaced");
    assertThat(authorizationOfALogin()).isEqualTo("Bearer replaced");
    assertThat(storedSecrets()).isOne();

    configure("/other", "");
    assertThat(authorizationOfALogin()).isEqualTo("Bearer " + JWT);
    assertThat(storedSecrets()).isZero();
  }

  @Test
  void disabling_the_method_removes_the_reviewer_token() {
    operator.send("DELETE", "sys/auth/prod", "").expect(204);
    api.runJobs();

    assertThat(storedSecrets()).isZero();
  }

  @Test
  void a_review_by_a_cluster_that_is_no_longer_configured_does_not_count() {
    cluster.on("/other" + TOKEN_REVIEWS, reply(201, Map.of("status", Map.of())));
    providers.duringNextCall(() -> configure("/other", "new"));

    login().expect(403, "permission denied");
    assertThat(cluster.requests)
        .extracting(TestProvider.Received::authorization)
        .containsExactly("Bearer " + REVIEWER, "Bearer new");
  }

  @Test
  void weak_and_unsupported_settings_are_reported() {
    operator.post("auth/prod/role/billing", "audience", "").expect(200, "no audience");
    operator
        .post("auth/prod/role/billing", "bound_service_account_namespace_selector", "{}")
        .expect(400, "namespace_selector");
    for (String field : List.of("pem_keys", "token_reviewer_jwt")) {
      operator
          .post("auth/prod/config", "kubernetes_host", "https://a", field, "a b")
          .expect(400, field);
    }
    operator
        .post("auth/prod/config", "kubernetes_host", "https://a", "kubernetes_ca_cert", "a")
        .expect(400, "PEM");
    operator
        .post("auth/prod/config", "kubernetes_host", "https://user:password@a")
        .expect(400, "https://HOST");
  }

  @Test
  void an_issuer_is_only_read_back_so_it_is_refused_if_it_should_be_validated() {
    String issuer = "https://oidc.eks.eu-central-1.amazonaws.com/id/" + "0A".repeat(16);
    Function<Boolean, Object[]> fields =
        skipsIssuer ->
            new Object[] {
              "kubernetes_host",
              "https://a",
              "issuer",
              issuer,
              "disable_iss_validation",
              skipsIssuer
            };

    operator.post("auth/prod/config", fields.apply(false)).expect(400, "disable_iss_validation");
    operator.post("auth/prod/config", fields.apply(true)).expect(204);

    assertThat(operator.get("auth/prod/config").text("data.issuer")).isEqualTo(issuer);
  }
}
