// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.jwt.state;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.secrets.features.login.state.LoginConfig;
import io.pawl.secrets.server.state.mount.MountType;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Which JWTs a mount trusts, whatever the role.
 *
 * <pre>
 * config    [from cluster version 2: 4 | count u16 | algorithms] | keys | bound_issuer | default_role
 * keys      static 1     count u16 | pems
 *           jwks 2       url | ca_pem
 *           discovery 3  url | ca_pem
 * </pre>
 *
 * @param boundIssuer if it is empty, discovery requires its own issuer, and other sources any
 * @param defaultRole for a login that names none; may be empty
 * @param algorithms the accepted signature algorithms; empty for all that Pawl supports
 */
public record JwtConfig(
    SigningKeys keys, String boundIssuer, String defaultRole, List<String> algorithms)
    implements LoginConfig {
  private static final int CLOCK_SKEW_SECONDS = 60;
  private static final Pattern ALGORITHM = Pattern.compile("(RS|PS|ES)(256|384|512)");

  /** The tag that precedes a list of algorithms. No key source has this tag. */
  private static final int HAS_ALGORITHMS = 4;

  public JwtConfig {
    algorithms = List.copyOf(algorithms);
    checkArgument(
        algorithms.stream().allMatch(ALGORITHM.asMatchPredicate()),
        "jwt_supported_algs must be among RS256, PS256 and ES256, and their variants with 384 and 512.");
  }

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
      return Optional.of(
          "The JWT has expired (exp). If it is new, compare the clocks of Pawl and the issuer.");
    }
    return Stream.of("nbf", "iat")
        .filter(
            claim ->
                !(claims.get(claim).orElse(0) instanceof Number start
                    && start.doubleValue() - CLOCK_SKEW_SECONDS <= seconds))
        .findFirst()
        .map(
            claim ->
                "The JWT is not valid yet (%s). Compare the clocks of Pawl and the issuer."
                    .formatted(claim));
  }

  public static JwtConfig read(ByteReader in) {
    int tag = in.u8("key_source");
    List<String> algorithms = tag == HAS_ALGORITHMS ? in.stringList("algorithms") : List.of();
    SigningKeys keys = SigningKeys.read(algorithms.isEmpty() ? tag : in.u8("key_source"), in);
    return new JwtConfig(keys, in.string("bound_issuer"), in.string("default_role"), algorithms);
  }

  @Override
  public MountType method() {
    return JwtBinding.METHOD;
  }

  @Override
  public ByteWriter writeTo(ByteWriter out) {
    if (!algorithms.isEmpty()) {
      out.u8(HAS_ALGORITHMS).stringList(algorithms);
    }
    return keys.writeTo(out).string(boundIssuer).string(defaultRole);
  }
}
