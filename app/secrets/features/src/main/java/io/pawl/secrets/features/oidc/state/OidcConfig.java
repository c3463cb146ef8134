// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.oidc.state;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.hash.Hashing;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.secrets.features.jwt.state.Claims;
import io.pawl.secrets.features.jwt.state.JwtConfig;
import io.pawl.secrets.features.jwt.state.SigningKeys;
import io.pawl.secrets.features.kv.state.ValueName;
import io.pawl.secrets.features.login.state.Endpoint;
import io.pawl.secrets.features.login.state.LoginConfig;
import io.pawl.secrets.server.state.Annotations;
import io.pawl.secrets.server.state.mount.MountType;
import java.util.List;
import java.util.Optional;

/**
 * An OpenID provider, and the client that Pawl is registered as.
 *
 * <pre>
 * config    jwt_config | client_id
 * secret    flow_key 32 | client_secret
 * </pre>
 *
 * @param jwt which ID tokens to trust
 */
public record OidcConfig(JwtConfig jwt, String clientId, Annotations annotations)
    implements LoginConfig {
  public OidcConfig {
    checkArgument(
        jwt.keys() instanceof SigningKeys.Discovery && !clientId.isBlank(),
        "OIDC needs oidc_discovery_url and oidc_client_id.");
  }

  public OidcConfig(JwtConfig jwt, String clientId) {
    this(jwt, clientId, Annotations.NONE);
  }

  @Override
  public OidcConfig with(Annotations changed) {
    return new OidcConfig(jwt, clientId, changed);
  }

  public Endpoint issuer() {
    return ((SigningKeys.Discovery) jwt.keys()).issuer();
  }

  /**
   * Explains why an ID token was not issued to this client for this login, if so. See OpenID
   * Connect Core 1.0, section 3.1.3.7.
   */
  public Optional<String> violation(Claims idToken, String nonce) {
    if (!idToken.string("iss").equals(Optional.of(issuer().url()))) {
      return Optional.of("The ID token's issuer (iss) is not the oidc_discovery_url.");
    }
    List<String> audiences = idToken.values("aud");
    if (!audiences.contains(clientId)) {
      return Optional.of("The ID token's audience (aud) does not include the oidc_client_id.");
    }
    if (!idToken.string("azp").map(clientId::equals).orElse(audiences.size() == 1)) {
      return Optional.of("The ID token's authorized party (azp) is not the oidc_client_id.");
    }
    if (!idToken.string("nonce").equals(Optional.of(nonce))) {
      return Optional.of("The ID token's nonce belongs to another login. Sign in again.");
    }
    return idToken.string("sub").orElse("").isEmpty()
        ? Optional.of("The ID token has no subject (sub).")
        : Optional.empty();
  }

  /**
   * The name depends on the whole configuration, so a login that races with a new one cannot send
   * one provider the secret for another.
   */
  @Override
  public Optional<ValueName> secretName(long mountId) {
    byte[] encoded = writeTo(new ByteWriter()).toBytes().toArray();
    return Optional.of(new ValueName(mountId, "client/" + Hashing.sha256().hashBytes(encoded)));
  }

  static OidcConfig read(ByteReader in) {
    return new OidcConfig(JwtConfig.read(in), in.string("client_id"));
  }

  @Override
  public MountType method() {
    return OidcBinding.METHOD;
  }

  @Override
  public ByteWriter writeTo(ByteWriter out) {
    return jwt.writeTo(out).string(clientId);
  }
}
