// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.jwt.http;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.app.features.jwt.service.JwtLogin;
import io.pawl.app.features.jwt.state.JwtBinding;
import io.pawl.app.features.jwt.state.JwtBinding.BoundClaim;
import io.pawl.app.features.jwt.state.JwtConfig;
import io.pawl.app.features.jwt.state.SigningKeys;
import io.pawl.app.features.login.http.RoleRoutes;
import io.pawl.app.features.login.service.LoginService.Attempt;
import io.pawl.app.features.login.service.RoleService;
import io.pawl.app.features.login.state.Endpoint;
import io.pawl.app.server.http.Call;
import io.pawl.app.server.http.Response;
import io.pawl.app.server.http.Routes;
import io.pawl.app.server.http.vault.Fields;
import io.pawl.app.server.http.vault.TokenRoutes;
import io.pawl.app.server.http.vault.VaultResponse;
import io.pawl.app.server.pipeline.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The routes below every mount of the JWT login method. */
public record JwtRoutes(RoleService roles, JwtLogin jwt) implements RoleRoutes.Format<JwtBinding> {
  public void addTo(Routes routes) {
    routes.post("{jwt}/login", this::login);
    routes.get(
        "{jwt}/config",
        call -> roles.config(call.mount()).map(config -> describe((JwtConfig) config)));
    routes.post(
        "{jwt}/config",
        call ->
            VaultResponse.noContent(
                jwt.configure(call.mount(), Fields.read(call, JwtRoutes::config))));
    new RoleRoutes<>(roles, JwtBinding.METHOD, JwtBinding.class, this).addTo(routes);
  }

  private Operation<Response> login(Call call) {
    return Fields.read(
            call,
            fields ->
                jwt.login(
                    new Attempt(
                        call.mount(),
                        fields.string("role").orElse(""),
                        fields.required("jwt").strip())))
        .map(TokenRoutes::issued);
  }

  private static JwtConfig config(Fields fields) {
    fields.ignore("namespace_in_state");
    List<SigningKeys> sources = new ArrayList<>();
    fields
        .strings("jwt_validation_pubkeys")
        .filter(pems -> !pems.isEmpty())
        .map(SigningKeys.Static::new)
        .ifPresent(sources::add);
    endpoint(fields, "jwks").map(SigningKeys.Jwks::new).ifPresent(sources::add);
    endpoint(fields, "oidc_discovery").map(SigningKeys.Discovery::new).ifPresent(sources::add);
    checkArgument(
        sources.size() == 1,
        "Exactly one of jwt_validation_pubkeys, jwks_url and oidc_discovery_url must be set.");
    return new JwtConfig(
        sources.get(0),
        fields.string("bound_issuer").orElse(""),
        fields.string("default_role").orElse(""));
  }

  /** A CA without its URL stays unread, and is therefore refused. */
  private static Optional<Endpoint> endpoint(Fields fields, String prefix) {
    return fields
        .string(prefix + "_url")
        .filter(url -> !url.isEmpty())
        .map(url -> new Endpoint(url, fields.string(prefix + "_ca_pem").orElse("")));
  }

  private static Response describe(JwtConfig config) {
    Map<String, Object> data = new TreeMap<>();
    SigningKeys keys = config.keys();
    data.put(
        "jwt_validation_pubkeys", keys instanceof SigningKeys.Static it ? it.pems() : List.of());
    data.put("jwks_url", keys instanceof SigningKeys.Jwks it ? it.endpoint().url() : "");
    data.put("jwks_ca_pem", keys instanceof SigningKeys.Jwks it ? it.endpoint().caPem() : "");
    data.put(
        "oidc_discovery_url", keys instanceof SigningKeys.Discovery it ? it.issuer().url() : "");
    data.put(
        "oidc_discovery_ca_pem",
        keys instanceof SigningKeys.Discovery it ? it.issuer().caPem() : "");
    data.put("bound_issuer", config.boundIssuer());
    data.put("default_role", config.defaultRole());
    data.put("namespace_in_state", true);
    return VaultResponse.data(data);
  }

  @Override
  public JwtBinding read(Fields fields, Optional<JwtBinding> current) {
    fields.require("role_type", "jwt");
    fields.require("bound_claims_type", "string", "glob");
    // A leading slash always selects a JSON pointer.
    fields.ignore("user_claim_json_pointer");
    return new JwtBinding(
        fields.string("user_claim").or(() -> current.map(JwtBinding::userClaim)).orElse(""),
        fields
            .strings("bound_audiences")
            .or(() -> current.map(JwtBinding::audiences))
            .orElse(List.of()),
        fields.string("bound_subject").or(() -> current.map(JwtBinding::subject)).orElse(""),
        fields
            .string("bound_claims_type")
            .map("glob"::equals)
            .or(() -> current.map(JwtBinding::usesGlobs))
            .orElse(false),
        fields
            .stringLists("bound_claims")
            .map(JwtRoutes::boundClaims)
            .or(() -> current.map(JwtBinding::claims))
            .orElse(List.of()));
  }

  private static List<BoundClaim> boundClaims(Map<String, List<String>> claims) {
    return claims.entrySet().stream()
        .map(it -> new BoundClaim(it.getKey(), it.getValue()))
        .toList();
  }

  @Override
  public Map<String, ?> describe(JwtBinding binding) {
    Map<String, Object> claims = new TreeMap<>();
    for (BoundClaim claim : binding.claims()) {
      claims.put(claim.name(), claim.values().size() == 1 ? claim.values().get(0) : claim.values());
    }
    return Map.of(
        "role_type",
        "jwt",
        "user_claim",
        binding.userClaim(),
        "user_claim_json_pointer",
        binding.userClaim().startsWith("/"),
        "bound_audiences",
        binding.audiences(),
        "bound_subject",
        binding.subject(),
        "bound_claims_type",
        binding.usesGlobs() ? "glob" : "string",
        "bound_claims",
        claims,
        "groups_claim",
        "");
  }
}
