// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.jwt.http;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.secrets.features.jwt.state.ClaimBinding;
import io.pawl.secrets.features.jwt.state.ClaimMapping;
import io.pawl.secrets.features.jwt.state.ClaimRules;
import io.pawl.secrets.features.jwt.state.ClaimRules.BoundClaim;
import io.pawl.secrets.features.jwt.state.JwtConfig;
import io.pawl.secrets.features.jwt.state.SigningKeys;
import io.pawl.secrets.features.login.state.Endpoint;
import io.pawl.secrets.server.http.vault.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The fields that the JWT and OIDC methods share. A field of a role that the request omits keeps
 * its current value.
 */
public final class JwtFields {
  private JwtFields() {}

  public static JwtConfig config(Fields fields) {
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
        "Exactly one of jwt_validation_pubkeys, jwks_url and oidc_discovery_url must be set. A write replaces the whole configuration, so send every field.");
    return new JwtConfig(
        sources.get(0),
        fields.string("bound_issuer").orElse(""),
        fields.string("default_role").orElse(""),
        fields.strings("jwt_supported_algs").orElse(List.of()));
  }

  /** Reads a URL and its CA. A CA without a URL is left unread, so {@link Fields} refuses it. */
  private static Optional<Endpoint> endpoint(Fields fields, String prefix) {
    return fields
        .nonEmpty(prefix + "_url")
        .map(url -> new Endpoint(url, fields.string(prefix + "_ca_pem").orElse("")));
  }

  public static Map<String, Object> describe(JwtConfig config) {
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
    data.put("jwt_supported_algs", config.algorithms());
    return data;
  }

  public static Map<String, Object> describe(ClaimBinding binding) {
    ClaimRules rules = binding.rules();
    Map<String, Object> claims = new TreeMap<>();
    for (BoundClaim claim : rules.claims()) {
      claims.put(claim.name(), claim.values().size() == 1 ? claim.values().get(0) : claim.values());
    }
    Map<String, Object> data = new TreeMap<>();
    data.put("role_type", binding.method().name());
    data.put("user_claim", rules.userClaim());
    data.put("user_claim_json_pointer", rules.userClaim().startsWith("/"));
    data.put("bound_audiences", rules.audiences());
    data.put("bound_subject", rules.subject());
    data.put("bound_claims_type", rules.usesGlobs() ? "glob" : "string");
    data.put("bound_claims", claims);
    data.put("groups_claim", binding.mapping().groupsClaim());
    data.put("claim_mappings", binding.mapping().metadataKeys());
    data.put("allowed_redirect_uris", binding.redirectUris());
    return data;
  }

  public static ClaimRules rules(Fields fields, Optional<? extends ClaimBinding> binding) {
    fields.require("bound_claims_type", "string", "glob");
    // A leading slash always selects a JSON pointer.
    fields.ignore("user_claim_json_pointer");
    Optional<ClaimRules> current = binding.map(ClaimBinding::rules);
    return new ClaimRules(
        fields.string("user_claim").or(() -> current.map(ClaimRules::userClaim)).orElse(""),
        fields
            .strings("bound_audiences")
            .or(() -> current.map(ClaimRules::audiences))
            .orElse(List.of()),
        fields.string("bound_subject").or(() -> current.map(ClaimRules::subject)).orElse(""),
        fields
            .string("bound_claims_type")
            .map("glob"::equals)
            .or(() -> current.map(ClaimRules::usesGlobs))
            .orElse(false),
        fields
            .stringLists("bound_claims")
            .map(JwtFields::boundClaims)
            .or(() -> current.map(ClaimRules::claims))
            .orElse(List.of()));
  }

  private static List<BoundClaim> boundClaims(Map<String, List<String>> claims) {
    return claims.entrySet().stream()
        .map(it -> new BoundClaim(it.getKey(), it.getValue()))
        .toList();
  }

  public static ClaimMapping mapping(Fields fields, Optional<? extends ClaimBinding> binding) {
    ClaimMapping current = binding.map(ClaimBinding::mapping).orElse(ClaimMapping.NONE);
    return new ClaimMapping(
        fields.string("groups_claim").orElse(current.groupsClaim()),
        fields.stringMap("claim_mappings").orElse(current.metadataKeys()));
  }

  public static List<String> redirectUris(Fields fields, Optional<? extends ClaimBinding> binding) {
    return fields
        .strings("allowed_redirect_uris")
        .or(() -> binding.map(ClaimBinding::redirectUris))
        .orElse(List.of());
  }
}
