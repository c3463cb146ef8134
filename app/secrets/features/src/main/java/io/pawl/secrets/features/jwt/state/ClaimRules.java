// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.jwt.state;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.secrets.features.login.state.Glob;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The values that a role requires of the claims.
 *
 * <pre>
 * rules     user_claim | count u16 | audiences | subject | uses_globs u8
 *           | count u16 | for each claim: name | count u16 | values
 * </pre>
 *
 * @param userClaim labels the token, and grants nothing
 * @param audiences the JWT must have one of them; may be empty for any
 * @param subject may be empty for any
 * @param usesGlobs whether {@code *} is a wildcard in the values of bound claims
 */
public record ClaimRules(
    String userClaim,
    List<String> audiences,
    String subject,
    boolean usesGlobs,
    List<BoundClaim> claims) {

  /** Requires a claim, or an element of it if it is a list, to match one of the values. */
  public record BoundClaim(String name, List<String> values) {
    public BoundClaim {
      values = List.copyOf(values);
    }
  }

  public ClaimRules {
    audiences = List.copyOf(audiences);
    claims = List.copyOf(claims);
    checkArgument(!userClaim.isEmpty(), "A role must have a user_claim.");
  }

  /** Explains why the role does not accept the claims, if so. It reveals no bound value. */
  public Optional<String> violation(Claims actual) {

    if (!audiences.isEmpty() && Collections.disjoint(audiences, actual.values("aud"))) {
      return Optional.of("The audience (aud) matches none of the role's bound_audiences.");
    }
    if (!subject.isEmpty() && !actual.string("sub").equals(Optional.of(subject))) {
      return Optional.of("The subject (sub) does not match the role's bound_subject.");
    }
    if (actual.string(userClaim).isEmpty()) {
      return Optional.of("The user_claim %s is missing or is not a string.".formatted(userClaim));
    }
    return claims.stream()
        .filter(bound -> actual.values(bound.name()).stream().noneMatch(it -> matches(bound, it)))
        .findFirst()
        .map(
            bound ->
                "The claim %s does not match the role's bound_claims.".formatted(bound.name()));
  }

  private boolean matches(BoundClaim bound, String value) {
    return usesGlobs ? Glob.anyMatches(bound.values(), value) : bound.values().contains(value);
  }

  /** Whether every claim that the rules name is present. */
  public boolean findsAllIn(Claims actual) {
    return actual.has(userClaim) && claims.stream().map(BoundClaim::name).allMatch(actual::has);
  }

  public static ClaimRules read(ByteReader in) {
    return new ClaimRules(
        in.string("user_claim"),
        in.stringList("audiences"),
        in.string("subject"),
        in.flag("uses_globs"),
        in.list(
            in.u16("claims"), it -> new BoundClaim(it.string("claim"), it.stringList("values"))));
  }

  public ByteWriter writeTo(ByteWriter out) {
    out.string(userClaim).stringList(audiences).string(subject).flag(usesGlobs).u16(claims.size());
    claims.forEach(claim -> out.string(claim.name()).stringList(claim.values()));
    return out;
  }
}
