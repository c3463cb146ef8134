// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.jwt.state;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.secrets.server.state.mount.MountType;
import java.util.List;
import java.util.Optional;

/**
 * Accepts the JWTs whose claims have certain values.
 *
 * <pre>
 * binding   rules | unless both are empty, from cluster version 2: mapping | count u16 | redirect_uris
 * </pre>
 */
public record JwtBinding(ClaimRules rules, ClaimMapping mapping, List<String> redirectUris)
    implements ClaimBinding {
  public static final MountType METHOD = MountType.loginMethod(17, "jwt");

  public JwtBinding {
    redirectUris = List.copyOf(redirectUris);
    checkArgument(
        !rules.audiences().isEmpty() || !rules.subject().isEmpty() || !rules.claims().isEmpty(),
        "A role must have at least one bound constraint: bound_audiences, bound_subject or bound_claims.");
  }

  public JwtBinding(ClaimRules rules) {
    this(rules, ClaimMapping.NONE, List.of());
  }

  @Override
  public boolean admitsPeople() {
    return !mapping.groupsClaim().isEmpty();
  }

  @Override
  public Optional<String> violation(Claims claims) {
    return rules.audiences().isEmpty() && !claims.values("aud").isEmpty()
        ? Optional.of("The JWT has an audience (aud), but the role has no bound_audiences.")
        : ClaimBinding.super.violation(claims);
  }

  public static JwtBinding read(ByteReader in) {
    ClaimRules rules = ClaimRules.read(in);
    if (in.remaining() == 0) {
      return new JwtBinding(rules);
    }
    JwtBinding binding =
        new JwtBinding(rules, ClaimMapping.read(in), in.stringList("redirect_uris"));
    in.require(!binding.hasOnlyRules(), "Empty optional fields must be omitted.");
    return binding;
  }

  @Override
  public MountType method() {
    return METHOD;
  }

  @Override
  public ByteWriter writeTo(ByteWriter out) {
    rules.writeTo(out);
    return hasOnlyRules() ? out : mapping.writeTo(out).stringList(redirectUris);
  }

  private boolean hasOnlyRules() {
    return mapping.equals(ClaimMapping.NONE) && redirectUris.isEmpty();
  }
}
