// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.oidc;

import static io.pawl.secrets.features.TestFeatures.GROUPS;
import static io.pawl.secrets.features.TestFeatures.JWT;
import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.TestFeatures.LOGIN;
import static io.pawl.secrets.features.TestFeatures.OIDC;
import static io.pawl.secrets.features.login.io.TestProvider.reply;
import static io.pawl.secrets.features.oidc.TestOpenIdProvider.CLIENT_SECRET;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Iterables;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.machine.LogPosition;
import io.pawl.domain.machine.Priority;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.SynchronousProviders;
import io.pawl.secrets.features.jwt.io.TestIssuer;
import io.pawl.secrets.features.login.io.ProviderFixture;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.spi.Feature;
import io.pawl.secrets.server.state.policy.Memberships;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Consecutive requests go to different members, so no flow ends where it has started. */
class OidcLoginTest extends ProviderFixture {
  private static final String REDIRECT = "http://localhost:8250/oidc/callback";
  private static final String ROLE = "auth/sso/role/people";

  private final SynchronousProviders providers = new SynchronousProviders();
  private final List<Feature> features =
      List.of(providers.asFeature(), KV, GROUPS, LOGIN, JWT, OIDC);
  private final InMemoryApi api = new InMemoryApi(features);
  private final Client operator = api.operator;
  private final Client anonymous = api.anonymous("10.0.0.9");
  private TestOpenIdProvider openId;

  @BeforeEach
  void enable() {
    openId = new TestOpenIdProvider(provider);
    enableAt("sso");
  }

  private void enableAt(String path) {
    operator.post("sys/auth/" + path, "type", "oidc").expect(204);
    configure(path).expect(204);
    operator
        .post(
            "auth/" + path + "/role/people", "user_claim", "sub", "allowed_redirect_uris", REDIRECT)
        .expect(204);
  }

  private Reply configure(String path) {
    return operator.send("POST", "auth/" + path + "/config", Json.write(openId.config()));
  }

  private Reply start(String redirectUri) {
    return anonymous.post(
        "auth/sso/oidc/auth_url", "redirect_uri", redirectUri, "client_nonce", "mine");
  }

  private URI authUrl() {
    return URI.create(start(REDIRECT).expect(200).text("data.auth_url"));
  }

  private String callbackFor(URI authUrl) {
    return "auth/sso/oidc/callback?client_nonce=mine&" + openId.authorize(authUrl).getRawQuery();
  }

  private Reply login() {
    return anonymous.get(callbackFor(authUrl()));
  }

  private static String with(String callback, String name, String value) {
    return callback.replaceFirst(name + "=[^&]*", name + "=" + value);
  }

  private static String parameter(String callback, String name) {
    return requireNonNull(TestOpenIdProvider.parameters(callback).get(name));
  }

  private static long requestsTo(String path) {
    return provider.requests.stream().filter(request -> request.path().equals(path)).count();
  }

  @Test
  void a_person_gets_a_token_and_is_named_in_the_audit_log() {
    operator
        .post(ROLE, "oidc_scopes", "email", "claim_mappings", Map.of("email", "mail"))
        .expect(204);
    openId.claims.put("email", "dana@example.com");
    assertThat(authUrl()).hasParameter("scope", "openid email");

    Reply token = api.withToken(login()).get("auth/token/lookup-self");

    assertThat(token.field("data.meta"))
        .isEqualTo(Map.of("role", "people", "mail", "dana@example.com"));
    assertThat(api.auditLog())
        .filteredOn(record -> record.resources().contains(token.text("data.accessor")))
        .isNotEmpty()
        .allMatch(record -> record.principal().startsWith("auth/sso/sub:"))
        .allMatch(record -> record.displayName().equals(Optional.of("sso-dana")));
    assertThat(requestsTo("/userinfo")).isZero();
    assertThat(requireNonNull(Iterables.getLast(api.proposals())).command().priority())
        .as("a full store admits the login")
        .isEqualTo(Priority.CREDENTIAL);
  }

  @Test
  void starting_flows_leaves_no_trace_and_does_not_burden_the_provider() {
    api.advance(Duration.ofSeconds(1));
    LogPosition applied = api.states().get(0).applied();
    int audited = api.auditLog().size();
    provider.requests.clear();

    assertThat(Stream.generate(this::authUrl).limit(100)).doesNotHaveDuplicates();

    assertThat(api.auditLog()).hasSize(audited);
    assertThat(requestsTo(TestOpenIdProvider.DISCOVERY)).isLessThan(10);
    anonymous.get(with(callbackFor(authUrl()), "code", "guess")).expect(400, "invalid_grant");
    assertThat(api.states()).allMatch(state -> state.applied().equals(applied));
  }

  @Test
  void a_state_works_once_even_with_a_new_code() {
    URI url = authUrl();
    String callback = callbackFor(url);
    anonymous.get(callback).expect(200);
    api.runJobs();

    anonymous.get(callback).expect(400, "already been used");
    anonymous.get(callbackFor(url)).expect(400, "already been used");
    assertThat(requestsTo("/token")).isOne();

    api.advance(Duration.ofMinutes(11));
    api.runJobs();
    anonymous.get(callbackFor(url)).expect(400, "expired");
    assertThat(api.states()).allMatch(state -> state.counter(Bytes.utf8("!oidc-bytes")) == 0);
  }

  @Test
  void of_two_concurrent_callbacks_only_one_gets_a_token() {
    URI url = authUrl();
    providers.duringNextCall(() -> anonymous.get(callbackFor(url)).expect(200));

    anonymous.get(callbackFor(url)).expect(400, "already been used");
  }

  @Test
  void a_foreign_state_never_reaches_the_provider() {
    enableAt("other");
    String callback = callbackFor(authUrl());
    byte[] state = Base64.getUrlDecoder().decode(parameter(callback, "state"));

    for (int i = 0; i < state.length; i++) {
      byte[] forged = state.clone();
      forged[i] ^= 1;
      String encoded = Base64.getUrlEncoder().withoutPadding().encodeToString(forged);
      api.anonymous("10.0.1." + i)
          .get(with(callback, "state", encoded))
          .expect(400, "another client");
    }
    anonymous.get(with(callback, "state", "!")).expect(400, "another client");
    anonymous.get(with(callback, "client_nonce", "")).expect(400, "another client");
    anonymous.get(callback.replace("/sso/", "/other/")).expect(400, "another client");
    anonymous.get(with(callback, "iss", "https://other.example")).expect(400, "(iss)");
    configure("sso").expect(204);
    anonymous.get(callback).expect(400, "new configuration");
    assertThat(requestsTo("/token")).isZero();
  }

  @Test
  void a_stolen_or_replayed_code_fails_in_another_flow() {
    String stolen = callbackFor(authUrl());
    String used = callbackFor(authUrl());
    anonymous.get(used).expect(200);

    for (String victim : List.of(stolen, used)) {
      anonymous
          .get(with(callbackFor(authUrl()), "code", parameter(victim, "code")))
          .expect(400, "invalid_grant");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"nonce", "iss", "aud", "azp", "exp"})
  void an_id_token_with_a_wrong_claim_fails(String claim) {
    openId.claims.put(claim, "other");

    login().expect(400, claim.equals("nonce") ? "nonce belongs" : "(" + claim + ")");
  }

  /** Vault did not check bound audiences correctly (CVE-2024-5798). */
  @Test
  void an_audience_must_suit_both_the_client_and_the_role() {
    operator.post(ROLE, "bound_audiences", "api").expect(204);
    login().expect(400, "bound_audiences");
    openId.claims.put("aud", "api");
    login().expect(400, "oidc_client_id");
    openId.claims.put("aud", List.of("api", "pawl"));
    login().expect(400, "(azp)");
    openId.claims.put("azp", "pawl");
    login().expect(200);
  }

  @Test
  void only_a_trusted_key_and_the_token_endpoint_can_supply_an_id_token() {
    String idToken = openId.signer.sign(openId.claims);
    anonymous
        .get(with(callbackFor(authUrl()), "code", "") + "&id_token=" + idToken)
        .expect(400, "no code");
    anonymous.post("auth/sso/login", "jwt", idToken).expect(403);

    openId.signer = TestIssuer.ec("1");
    login().expect(400, "trusted key");
  }

  @Test
  void a_redirect_uri_must_match_exactly_at_both_ends_of_the_flow() {
    Stream.of(
            REDIRECT + "/",
            REDIRECT + "?to=evil",
            REDIRECT + "/../x",
            REDIRECT.replace("8250", "8251"),
            REDIRECT.replace("localhost", "LOCALHOST"),
            REDIRECT.replace("8250", "8250@evil.example"))
        .forEach(uri -> start(uri).expect(400, uri, "allowed_redirect_uris"));

    String callback = callbackFor(authUrl());
    operator.post(ROLE, "allowed_redirect_uris", "https://pawl.example/").expect(204);
    anonymous.get(callback).expect(400, "allowed_redirect_uris");
    operator.post(ROLE, "allowed_redirect_uris", "javascript:alert(1)").expect(400);
    operator.post(ROLE, "allowed_redirect_uris", "https://{host}/").expect(400);
  }

  @Test
  void a_retry_within_the_request_does_not_redeem_the_code_again() {
    String first = callbackFor(authUrl());
    String second = callbackFor(authUrl());

    providers.duringNextCall(() -> operator.post(ROLE, "token_policies", "less").expect(200));
    assertThat(anonymous.get(first).field("auth.policies")).isEqualTo(List.of("default", "less"));
    providers.duringNextCall(api::deposeLeader);
    anonymous.get(second).expect(200);
  }

  @Test
  void user_info_adds_claims_but_only_for_the_same_subject_and_replaces_none() {
    operator
        .post(ROLE, "user_claim", "email", "bound_claims", Map.of("groups", "developers"))
        .expect(204);
    login().expect(503, "/userinfo responded with status 404");
    provider.on("/userinfo", reply(200, Map.of("sub", "eve", "email", "eve")));
    login().expect(400, "another subject");

    provider.on("/userinfo", reply(200, Map.of("sub", "dana", "email", "d", "groups", "none")));
    api.withToken(login()).get("auth/token/lookup-self").expect(200, "sso-d");
  }

  /**
   * UTF-8 cannot encode the second name. As a duplicate of the first, it would halt every member.
   */
  @Test
  void user_info_must_be_well_formed_unicode() {
    String group = operator.post("identity/group/name/a", "type", "external").text("data.id");
    String accessor = operator.get("sys/auth/sso").text("data.accessor");
    operator
        .post(
            "identity/group-alias", "name", "a?", "mount_accessor", accessor, "canonical_id", group)
        .expect(200);
    operator.post(ROLE, "groups_claim", "teams").expect(204);
    provider.on("/userinfo", reply(200, "{\"sub\": \"dana\", \"teams\": [\"a?\", \"a\\ud800\"]}"));

    login().expect(503, "did not send a user's claims");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Memberships(1, ImmutableSortedSet.of("a" + Character.MIN_SURROGATE)));
  }

  @Test
  void a_subject_must_not_be_empty_and_cannot_control_a_terminal() {
    openId.claims.put("sub", "");
    login().expect(400, "(sub)");

    openId.claims.put("sub", "a\033b");
    api.withToken(login()).get("auth/token/lookup-self").expect(200, "sso-a?b");
  }

  @Test
  void a_provider_that_limits_requests_is_reported() {
    provider.on("/token", reply(429, ""));

    login().expect(400, "limiting requests");
  }

  @Test
  void the_client_secret_is_never_stored_or_returned_as_plaintext() {
    provider.on("/token", reply(401, Map.of("error", CLIENT_SECRET)));
    StringBuilder seen = new StringBuilder(login().expect(400, "oidc_client_secret").body());
    seen.append(operator.get("auth/sso/config").expect(200, "oidc_client_id"))
        .append(api.auditLog());
    api.states()
        .get(0)
        .scan(
            Bytes.EMPTY,
            (key, row) -> {
              seen.append(new String(row.toArray(), StandardCharsets.ISO_8859_1));
              return true;
            });

    assertThat(seen).doesNotContain(CLIENT_SECRET);
  }

  @Test
  void a_flow_survives_a_key_rotation_and_the_secret_may_go_in_the_body() {
    openId.metadata.put("token_endpoint_auth_methods_supported", List.of("client_secret_post"));
    configure("sso").expect(204);
    String callback = callbackFor(authUrl());
    operator.post("keys", "purpose", "storage").expect(200);
    api.runJobs();

    anonymous.get(callback).expect(200);
    assertThat(provider.requests).allMatch(request -> request.authorization().isEmpty());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"issuer", "authorization_endpoint", "token_endpoint", "userinfo_endpoint"})
  void a_provider_with_an_insecure_url_is_not_stored(String field) {
    openId.metadata.put(field, "http://127.0.0.1/");

    configure("sso").expect(503, field);
  }

  @Test
  void disabling_the_method_ends_its_flows() {
    String callback = callbackFor(authUrl());
    operator.send("DELETE", "sys/auth/sso", "").expect(204);

    anonymous.get(callback).expect(403, "No login method");
  }

  @Test
  void code_is_the_only_response_type() {
    Map<String, Object> config = new HashMap<>(openId.config());
    config.put("oidc_response_types", List.of("code", "id_token"));
    operator.send("POST", "auth/sso/config", Json.write(config)).expect(400, "only code");

    config.put("oidc_response_types", List.of("code"));
    operator.send("POST", "auth/sso/config", Json.write(config)).expect(204);

    operator.get("auth/sso/config").expect(200, "\"oidc_response_types\":[\"code\"]");
    login().expect(200);
  }
}
