// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.oidc.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.pawl.secrets.features.jwt.state.Claims;
import io.pawl.secrets.features.jwt.state.JwtConfig;
import io.pawl.secrets.features.jwt.state.SigningKeys;
import io.pawl.secrets.features.login.state.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Whether an ID token was issued to this client, for this login. */
class OidcConfigTest {
  private static final String ISSUER = "https://issuer.example";
  private static final String NONCE = "this login";
  private static final OidcConfig CONFIG =
      new OidcConfig(
          new JwtConfig(new SigningKeys.Discovery(new Endpoint(ISSUER, "")), "", "", List.of()),
          "pawl");
  private static final Claims VALID =
      new Claims(Map.of("iss", ISSUER, "aud", "pawl", "nonce", NONCE, "sub", "dana"));

  private static Optional<String> violationWith(Map<String, ?> changed) {
    return CONFIG.violation(new Claims(changed).completedBy(VALID), NONCE);
  }

  @Test
  void a_token_needs_an_authorized_party_only_if_it_has_several_audiences() {
    assertThat(CONFIG.violation(VALID, NONCE)).isEmpty();
    assertThat(violationWith(Map.of("aud", List.of("other", "pawl"), "azp", "pawl"))).isEmpty();
  }

  static Stream<Arguments> violations() {
    return Stream.of(
        arguments("iss", ISSUER + "/other", "issuer (iss)"),
        arguments("aud", "other", "audience (aud)"),
        arguments("aud", List.of("other", "pawl"), "authorized party (azp)"),
        arguments("azp", "other", "authorized party (azp)"),
        arguments("nonce", "another login", "nonce"),
        arguments("sub", "", "subject (sub)"));
  }

  @ParameterizedTest
  @MethodSource("violations")
  void a_refusal_names_the_claim(String claim, Object value, String named) {
    assertThat(violationWith(Map.of(claim, value)).orElseThrow()).contains(named);
  }
}
