// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.jwt.state;

import io.pawl.app.features.login.state.LoginConfig;
import io.pawl.app.server.state.mount.MountType;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which JWTs a mount trusts, whatever the role.
 *
 * <pre>
 * config    keys | bound_issuer | default_role
 * keys      static 1     count u16 | pems
 *           jwks 2       url | ca_pem
 *           discovery 3  url | ca_pem
 * </pre>
 *
 * @param boundIssuer if it is empty, discovery requires its own issuer, and other sources any
 * @param defaultRole for a login that names none; may be empty
 */
public record JwtConfig(SigningKeys keys, String boundIssuer, String defaultRole)
    implements LoginConfig {
  private static final int CLOCK_SKEW_SECONDS = 60;

  /**
   * Explains why the claims are from the wrong issuer or are not valid now, if so.
   *
   * @param now in Unix milliseconds
   */
  public Optional<String> violation(Claims claims, long now) {
    String issuer =
        boundIssuer.isEmpty() && keys instanceof SigningKeys.Discovery discovery
            ? discovery.issuer().url()
            : boundIssuer;
    if (!issuer.isEmpty() && !claims.string("iss").equals(Optional.of(issuer))) {
      return Optional.of("The issuer (iss) is not the one that this login method trusts.");
    }
    double seconds = now / 1000.0;
    if (!(claims.get("exp").orElse(null) instanceof Number expiry)) {
      return Optional.of("The JWT has no expiration time (exp).");
    }
    if (expiry.doubleValue() + CLOCK_SKEW_SECONDS <= seconds) {
      return Optional.of("The JWT has expired (exp).");
    }
    return Stream.of("nbf", "iat")
        .filter(
            claim ->
                !(claims.get(claim).orElse(0) instanceof Number start
                    && start.doubleValue() - CLOCK_SKEW_SECONDS <= seconds))
        .findFirst()
        .map(claim -> "The JWT is not valid yet (%s).".formatted(claim));
  }

  static JwtConfig read(ByteReader in) {
    return new JwtConfig(
        SigningKeys.read(in), in.string("bound_issuer"), in.string("default_role"));
  }

  @Override
  public MountType method() {
    return JwtBinding.METHOD;
  }

  @Override
  public ByteWriter writeTo(ByteWriter out) {
    return keys.writeTo(out).string(boundIssuer).string(defaultRole);
  }
}
