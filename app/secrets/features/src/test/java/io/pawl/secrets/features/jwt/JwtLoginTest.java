// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.jwt;

import static io.pawl.secrets.features.TestFeatures.JWT;
import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.TestFeatures.LOGIN;
import static io.pawl.secrets.features.login.io.TestProvider.reply;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import io.pawl.domain.machine.Priority;
import io.pawl.secrets.features.SynchronousProviders;
import io.pawl.secrets.features.jwt.io.TestIssuer;
import io.pawl.secrets.features.login.io.TestProvider;
import io.pawl.secrets.features.login.state.Endpoint;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Rule;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JwtLoginTest {
  private static final TestIssuer ISSUER = TestIssuer.ec("1");
  private static final Map<String, ?> CLAIMS =
      Map.of("iss", "ci", "aud", "pawl", "sub", "root", "exp", 1L << 40, "ref", "release/1");

  private final SynchronousProviders providers = new SynchronousProviders();
  private final InMemoryApi api = new InMemoryApi(List.of(providers.asFeature(), KV, LOGIN, JWT));
  private final Client operator = api.operator;
  private final Client anonymous = api.withToken("expired");

  @BeforeEach
  void enable() {
    operator.post("sys/auth/ci", "type", "jwt").expect(204);
    trust(ISSUER);
    api.putPolicy("deploy", Rule.of("deploy", Capability.READ));
    operator
        .post(
            "auth/ci/role/deploy",
            "role_type",
            "jwt",
            "user_claim",
            "sub",
            "bound_audiences",
            "pawl",
            "bound_claims_type",
            "glob",
            "bound_claims",
            Map.of("ref", List.of("main", "release/*")),
            "token_policies",
            "deploy")
        .expect(204);
  }

  private void trust(TestIssuer issuer) {
    operator
        .post(
            "auth/ci/config",
            "jwt_validation_pubkeys",
            issuer.pem(),
            "bound_issuer",
            "ci",
            "default_role",
            "deploy")
        .expect(204);
  }

  private Reply login(String jwt) {
    return anonymous.post("auth/ci/login", "jwt", jwt);
  }

  private static String jwtWith(String claim, Object value) {
    Map<String, Object> claims = new HashMap<>(CLAIMS);
    claims.put(claim, value);
    return ISSUER.sign(claims);
  }

  @Test
  void a_full_store_admits_a_login() {
    login(ISSUER.sign(CLAIMS)).expect(200);

    assertThat(requireNonNull(Iterables.getLast(api.proposals())).command().priority())
        .isEqualTo(Priority.CREDENTIAL);
  }

  @Test
  void the_role_alone_determines_the_principal_and_the_policies() {
    Reply issued = login(jwtWith("policies", List.of("root")));

    assertThat(issued.expect(200).field("auth.metadata")).isEqualTo(Map.of("role", "deploy"));
    Reply token = api.withToken(issued).get("auth/token/lookup-self");
    assertThat(token.field("data.policies")).isEqualTo(List.of("default", "deploy"));
    assertThat(token.field("data.display_name")).isEqualTo("ci-root");
    assertThat(api.auditLog()).anyMatch(record -> record.principal().equals("auth/ci/deploy"));
  }

  /** Each login goes to another member than the change before it. */
  @Test
  void a_member_that_lags_verifies_nothing_under_an_outdated_configuration() {
    TestIssuer other = TestIssuer.ec("2");
    for (int i = 0; i < 6; i++) {
      trust(ISSUER);
      api.advance(Duration.ofSeconds(1));
      trust(other);
      login(ISSUER.sign(CLAIMS)).expect(400);
      // A fourth request moves the next round on by one member.
      operator.get("revision").expect(200);
    }

    assertThat(api.auditLog()).noneMatch(record -> record.principal().equals("auth/ci/deploy"));
  }

  @Test
  void a_failure_names_its_reason_but_not_the_jwt() {
    Map<String, String> failures =
        Map.of(
            "trusted key", TestIssuer.ec("1").sign(CLAIMS),
            "(iss)", jwtWith("iss", "other"),
            "(aud)", jwtWith("aud", "other"),
            "expired", jwtWith("exp", -1000),
            "not valid yet", jwtWith("nbf", 1L << 39),
            "claim ref", jwtWith("ref", "feature/release/1"));

    failures.forEach(
        (reason, jwt) ->
            assertThat(login(jwt).expect(400, reason).body() + api.auditLog())
                .doesNotContain(jwt.substring(jwt.lastIndexOf('.'))));
    anonymous
        .post("auth/ci/login", "role", "other", "jwt", ISSUER.sign(CLAIMS))
        .expect(400, "invalid role name");
  }

  @Test
  void a_change_during_a_login_applies_to_that_login() {
    String jwt = ISSUER.sign(CLAIMS);

    providers.duringNextCall(
        () -> operator.post("auth/ci/role/deploy", "token_policies", "less").expect(200));
    assertThat(login(jwt).field("auth.policies")).isEqualTo(List.of("default", "less"));

    providers.duringNextCall(() -> trust(TestIssuer.ec("2")));
    login(jwt).expect(400, "trusted key");

    trust(ISSUER);
    providers.duringNextCall(
        () -> operator.post("auth/ci/role/deploy", "bound_subject", "other").expect(200));
    login(jwt).expect(400, "(sub)");
  }

  @Test
  void a_configuration_can_restrict_the_algorithms() {
    for (String algorithm : List.of("RS256", "ES256")) {
      operator
          .post(
              "auth/ci/config",
              "jwt_validation_pubkeys",
              ISSUER.pem(),
              "default_role",
              "deploy",
              "jwt_supported_algs",
              algorithm)
          .expect(204);

      operator.get("auth/ci/config").expect(200, algorithm);
      login(ISSUER.sign(CLAIMS)).expect(algorithm.equals(ISSUER.algorithm()) ? 200 : 400);
    }
  }

  @Test
  void an_update_keeps_the_fields_that_it_omits() {
    Object before =
        operator.get("auth/ci/role/deploy").expect(200, "release/*", "glob").field("data");
    operator.post("auth/ci/role/deploy").expect(204);

    assertThat(operator.get("auth/ci/role/deploy").field("data")).isEqualTo(before);
  }

  @Test
  void what_pawl_would_not_enforce_is_refused_by_name() {
    for (String field :
        List.of("token_bound_cidrs", "clock_skew_leeway", "role_type", "bound_claims_type")) {

      operator.post("auth/ci/role/deploy", field, "1").expect(400, field);
    }
    for (String field : List.of("jwt_supported_algs", "oidc_client_id", "jwks_ca_pem")) {
      operator
          .post("auth/ci/config", "jwt_validation_pubkeys", ISSUER.pem(), field, "1")
          .expect(400, field);
    }
    operator.post("auth/ci/role/open", "user_claim", "sub").expect(400, "bound constraint");
    operator.post("auth/ci/config").expect(400, "Exactly one");
    operator.post("auth/ci/config", "jwks_url", "http://127.0.0.1/keys").expect(400, "https://");
    operator.post("auth/ci/config", "jwt_validation_pubkeys", "secret").expect(400, "PEM");
  }

  @Test
  void a_key_set_is_fetched_before_its_url_is_stored(@TempDir Path directory) throws IOException {
    try (TestProvider provider = new TestProvider(directory)) {
      Endpoint keys = provider.endpoint("/keys");
      Object[] config = {
        "jwks_url", keys.url(), "jwks_ca_pem", keys.caPem(), "default_role", "deploy"
      };
      TestIssuer next = TestIssuer.ec("2");

      api.withCertificate("eve").post("auth/ci/config", config).expect(403);
      assertThat(provider.requests).isEmpty();
      operator.post("auth/ci/config", config).expect(503, "status 404");
      login(ISSUER.sign(CLAIMS)).expect(200);

      provider.on("/keys", reply(200, Map.of("keys", List.of(next.jwk()))));
      operator.post("auth/ci/config", config).expect(204);
      operator.get("auth/ci/config").expect(200, keys.url());
      login(next.sign(CLAIMS)).expect(200);
    }
  }
}
