// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.jwt.io;

import static io.pawl.secrets.features.jwt.io.NimbusJwtVerifier.FETCH_INTERVAL;
import static io.pawl.secrets.features.jwt.io.NimbusJwtVerifier.KEY_LIFETIME;
import static io.pawl.secrets.features.login.io.TestProvider.reply;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Ticker;
import com.google.common.hash.Hashing;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.secrets.features.jwt.state.Claims;
import io.pawl.secrets.features.jwt.state.SigningKeys;
import io.pawl.secrets.features.login.io.ProviderFixture;
import io.pawl.secrets.features.login.io.TestProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NimbusJwtVerifierTest extends ProviderFixture {
  private static final TestIssuer RSA = TestIssuer.rsa("rsa", 2048);
  private static final TestIssuer EC = TestIssuer.ec("ec");
  private static final TestIssuer NEXT = TestIssuer.ec("next");
  private static final Map<String, ?> CLAIMS = Map.of("sub", "billing");
  private static final String PAYLOAD = Json.write(CLAIMS);
  private static final String DISCOVERY = "/realm/.well-known/openid-configuration";

  private final AtomicLong nanos = new AtomicLong();
  private final SigningKeys jwks = new SigningKeys.Jwks(provider.endpoint("/keys"));
  private final NimbusJwtVerifier verifier =
      new NimbusJwtVerifier(
          CLIENT,
          new Ticker() {
            @Override
            public long read() {
              return nanos.get();
            }
          });

  private static void publish(Map<?, ?>... keys) {
    provider.on("/keys", reply(200, Map.of("keys", List.of(keys))));
  }

  private static SigningKeys pems(String... pems) {
    return new SigningKeys.Static(List.of(pems));
  }

  private boolean accepts(String jwt, SigningKeys keys) {
    return verifier.verify(jwt, keys, List.of()).join().isPresent();
  }

  private void advance(Duration duration) {
    nanos.addAndGet(duration.toNanos());
  }

  @Test
  void every_source_of_keys_verifies_rsa_and_ecdsa() {
    publish(RSA.jwk(), EC.jwk());
    provider.on(
        DISCOVERY,
        reply(
            200,
            Map.of(
                "issuer",
                provider.endpoint("/realm/").url(),
                "jwks_uri",
                provider.endpoint("/keys").url())));

    for (SigningKeys keys :
        List.of(
            pems(RSA.pem(), EC.pem()),
            jwks,
            new SigningKeys.Discovery(provider.endpoint("/realm/")))) {
      assertThat(verifier.verify(RSA.sign(CLAIMS), keys, List.of()).join())
          .contains(new Claims(CLAIMS));
      assertThat(accepts(EC.sign(CLAIMS), keys)).isTrue();
      assertThat(accepts(EC.sign(Map.of("alg", "ES256"), PAYLOAD), keys)).isTrue();
    }
  }

  @Test
  void a_certificate_serves_as_a_static_key(@TempDir Path directory) throws IOException {
    Path certificate =
        new TestCa(directory, "ca").issueForServer("issuer", EC.keys()).certificate();

    assertThat(accepts(EC.sign(CLAIMS), pems(Files.readString(certificate)))).isTrue();
  }

  @Test
  void forged_jwts_are_refused() {
    TestIssuer attacker = TestIssuer.ec("ec");
    publish(RSA.jwk(), EC.jwk());
    provider.on("/attacker", reply(200, Map.of("keys", List.of(attacker.jwk()))));
    String attackerUrl = provider.endpoint("/attacker").url();
    String genuine = RSA.sign(CLAIMS);
    String signature = genuine.substring(genuine.lastIndexOf('.'));
    List<String> forgeries =
        List.of(
            TestIssuer.signingInput(Map.of("alg", "none"), PAYLOAD) + ".",
            TestIssuer.signingInput(Map.of("alg", "none"), PAYLOAD) + signature,
            TestIssuer.signingInput(Map.of("alg", "nOnE"), PAYLOAD) + signature,
            hmac(RSA.pem().getBytes(UTF_8)),
            hmac(RSA.keys().getPublic().getEncoded()),
            RSA.sign(Map.of("alg", "ES256", "kid", "rsa"), PAYLOAD),
            attacker.sign(CLAIMS),
            NEXT.sign(CLAIMS),
            attacker.sign(Map.of("alg", "ES256", "jwk", attacker.jwk()), PAYLOAD),
            attacker.sign(Map.of("alg", "ES256", "jku", attackerUrl, "x5u", attackerUrl), PAYLOAD),
            TestIssuer.signingInput(Map.of("alg", "ES256"), PAYLOAD)
                + "."
                + TestIssuer.base64(new byte[64]),
            TestIssuer.signingInput(Map.of("alg", "RS256", "kid", "rsa"), "{\"sub\":\"root\"}")
                + signature,
            RSA.sign(Map.of("alg", "RS256", "crit", List.of("new"), "new", 1), PAYLOAD),
            RSA.sign(Map.of("alg", "RS256"), "{\"sub\":\"a\",\"sub\":\"b\"}"),
            RSA.sign(Map.of("alg", "RS256"), "[]"),
            genuine + ".a.b",
            "bnVsbA.e30" + signature,
            "..",
            "");

    for (SigningKeys keys : List.of(pems(RSA.pem(), EC.pem()), jwks)) {
      assertThat(accepts(genuine, keys)).isTrue();
      assertThat(forgeries).noneMatch(forged -> accepts(forged, keys));
    }
    assertThat(provider.requests).extracting(TestProvider.Received::path).containsExactly("/keys");
  }

  private static String hmac(byte[] secret) {
    String input = TestIssuer.signingInput(Map.of("alg", "HS256", "kid", "rsa"), PAYLOAD);
    return input
        + "."
        + TestIssuer.base64(Hashing.hmacSha256(secret).hashString(input, UTF_8).asBytes());
  }

  @Test
  void keys_that_are_weak_symmetric_or_meant_for_something_else_are_not_used() {
    TestIssuer weak = TestIssuer.rsa("weak", 1024);
    byte[] secret = new byte[32];
    publish(
        weak.jwk(),
        Map.of("kty", "oct", "kid", "rsa", "k", TestIssuer.base64(secret)),
        with(EC.jwk(), "use", "enc"),
        with(RSA.jwk(), "alg", "PS256"),
        NEXT.jwk());

    assertThat(accepts(NEXT.sign(CLAIMS), jwks)).isTrue();
    assertThat(List.of(weak.sign(CLAIMS), hmac(secret), EC.sign(CLAIMS), RSA.sign(CLAIMS)))
        .noneMatch(jwt -> accepts(jwt, jwks));
    for (String pem :
        List.of(weak.pem(), "secret", "-----BEGIN PUBLIC KEY-----AAAA-----END PUBLIC KEY-----")) {
      assertThatThrownBy(verifier.check(pems(pem))::join)
          .hasCauseInstanceOf(IllegalArgumentException.class);
    }
  }

  private static Map<String, Object> with(Map<String, Object> jwk, String name, String value) {
    Map<String, Object> changed = new HashMap<>(jwk);
    changed.put(name, value);
    return changed;
  }

  @Test
  void an_unknown_key_causes_one_fetch_per_interval() {
    publish(EC.jwk());
    assertThat(accepts(EC.sign(CLAIMS), jwks)).isTrue();
    publish(NEXT.jwk());
    String rotated = NEXT.sign(CLAIMS);
    assertThat(accepts(rotated, jwks)).isFalse();
    assertThat(provider.requests).hasSize(1);

    advance(FETCH_INTERVAL);

    assertThat(Stream.generate(() -> verifier.verify(rotated, jwks, List.of())).limit(5).toList())
        .allMatch(claims -> claims.join().isPresent());
    assertThat(accepts(EC.sign(CLAIMS), jwks)).isFalse();
    assertThat(provider.requests).hasSize(2);
  }

  @Test
  void a_withdrawn_key_expires_from_the_cache() {
    String jwt = EC.sign(CLAIMS);
    publish(EC.jwk());
    assertThat(accepts(jwt, jwks)).isTrue();
    publish();

    advance(KEY_LIFETIME.minusSeconds(1));
    assertThat(accepts(jwt, jwks)).isTrue();
    advance(Duration.ofSeconds(1));
    assertThat(accepts(jwt, jwks)).isFalse();
  }

  @Test
  void forged_jwts_do_not_keep_a_withdrawn_key_alive() {
    String jwt = EC.sign(CLAIMS);
    publish(EC.jwk());
    assertThat(accepts(jwt, jwks)).isTrue();
    publish();

    Duration step = FETCH_INTERVAL.minusSeconds(1);
    for (long i = 0; i <= KEY_LIFETIME.dividedBy(step); i++) {
      advance(step);
      assertThat(accepts(NEXT.sign(CLAIMS), jwks)).isFalse();
    }

    assertThat(accepts(jwt, jwks)).isFalse();
  }

  @Test
  void an_outage_neither_evicts_keys_nor_prolongs_them() {
    String jwt = EC.sign(CLAIMS);
    publish(EC.jwk());
    assertThat(accepts(jwt, jwks)).isTrue();
    provider.on("/keys", reply(500, ""));
    advance(FETCH_INTERVAL);

    assertUnavailable(verifier.verify(NEXT.sign(CLAIMS), jwks, List.of()), "status 500");
    assertUnavailable(verifier.verify(NEXT.sign(CLAIMS), jwks, List.of()), "status 500");
    assertThat(accepts(jwt, jwks)).isTrue();
    assertThat(provider.requests).hasSize(2);

    advance(KEY_LIFETIME);
    assertUnavailable(verifier.verify(jwt, jwks, List.of()), "status 500");
  }

  @Test
  void malformed_documents_are_the_fault_of_the_provider() {
    SigningKeys discovery = new SigningKeys.Discovery(provider.endpoint("/realm"));
    String issuer = provider.endpoint("/realm").url();

    provider.on(DISCOVERY, reply(200, Map.of("issuer", issuer + "2", "jwks_uri", issuer)));
    assertUnavailable(verifier.check(discovery), "names an issuer other than");
    provider.on(DISCOVERY, reply(200, Map.of("issuer", issuer, "jwks_uri", "http://127.0.0.1/")));
    assertUnavailable(verifier.check(discovery), "not an HTTPS URL");
    provider.on(DISCOVERY, reply(200, "<html>"));
    assertUnavailable(verifier.check(discovery), "unexpected response");
    provider.on("/keys", reply(200, "null"));
    assertUnavailable(verifier.check(jwks), "did not send a JSON Web Key Set");
  }
}
