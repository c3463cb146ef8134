// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.oidc.state;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.secrets.features.jwt.state.ClaimBinding;
import io.pawl.secrets.features.jwt.state.ClaimMapping;
import io.pawl.secrets.features.jwt.state.ClaimRules;
import io.pawl.secrets.server.state.mount.MountType;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Accepts the users whose ID token has certain claims. Without bound claims, that is everyone whom
 * the provider lets use the client.
 *
 * <pre>
 * binding   rules | mapping | count u16 | redirect_uris | count u16 | scopes
 * </pre>
 *
 * @param redirectUris compared exactly
 * @param scopes requested in addition to {@code openid}
 */
public record OidcBinding(
    ClaimRules rules, ClaimMapping mapping, List<String> redirectUris, List<String> scopes)
    implements ClaimBinding {
  public static final MountType METHOD = MountType.loginMethod(19, "oidc");

  private static final Pattern REDIRECT_URI =
      Pattern.compile("https?://[\\w.~:/?\\[\\]@!$&'()+,;=%-]{1,500}");
  private static final Pattern SCOPE = Pattern.compile("[!-~][ -~]*");

  public OidcBinding {
    redirectUris = List.copyOf(redirectUris);
    scopes = List.copyOf(scopes);
    checkArgument(
        !redirectUris.isEmpty() && redirectUris.stream().allMatch(REDIRECT_URI.asMatchPredicate()),
        "An OIDC role needs allowed_redirect_uris: HTTP or HTTPS URLs of up to 500 characters, without wildcards or fragments.");
    checkArgument(
        scopes.stream().allMatch(SCOPE.asMatchPredicate()),
        "Each of oidc_scopes must be printable ASCII.");
  }

  static OidcBinding read(ByteReader in) {
    return new OidcBinding(
        ClaimRules.read(in),
        ClaimMapping.read(in),
        in.stringList("redirect_uris"),
        in.stringList("scopes"));
  }

  @Override
  public MountType method() {
    return METHOD;
  }

  @Override
  public ByteWriter writeTo(ByteWriter out) {
    return mapping.writeTo(rules.writeTo(out)).stringList(redirectUris).stringList(scopes);
  }
}
