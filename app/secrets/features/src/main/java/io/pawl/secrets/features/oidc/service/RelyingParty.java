// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.oidc.service;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import com.google.common.io.BaseEncoding;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.system.Entropy;
import io.pawl.secrets.features.oidc.state.OidcConfig;
import java.security.MessageDigest;
import java.util.Optional;

/**
 * Pawl as the client of one provider, with its secrets. The flow key authenticates each flow's
 * state, and derives its nonce and its PKCE verifier. Any member can therefore finish a flow that
 * another has started, and starting one uses neither memory, nor the log, nor an AES-GCM nonce.
 */
public final class RelyingParty {
  private static final int KEY_LENGTH = 32;
  private static final int MAC_LENGTH = 32;
  private static final BaseEncoding BASE64 = BaseEncoding.base64Url().omitPadding();

  private final OidcConfig config;
  private final HashFunction hmac;
  private final String clientSecret;

  /**
   * @param secret as {@link #withNewFlowKey} returned it
   */
  RelyingParty(OidcConfig config, Bytes secret) {
    this.config = config;
    this.hmac = Hashing.hmacSha256(secret.prefix(KEY_LENGTH).toArray());
    this.clientSecret = secret.suffix(KEY_LENGTH).decodeUtf8().orElseThrow();
  }

  /** What a configuration stores encrypted. Its new flow key ends all flows that are under way. */
  static Bytes withNewFlowKey(String clientSecret, Entropy entropy) {
    return Bytes.wrap(entropy.nextBytes(KEY_LENGTH).array()).concat(Bytes.utf8(clientSecret));
  }

  public OidcConfig config() {
    return config;
  }

  public String clientSecret() {
    return clientSecret;
  }

  public String nonceOf(Flow flow) {
    return BASE64.encode(mac("nonce", flow.encode()));
  }

  public String codeVerifierOf(Flow flow) {
    return BASE64.encode(mac("code_verifier", flow.encode()));
  }

  /**
   * Encodes a flow as a state.
   *
   * @param clientNonce needed to decode it, so that the redirect's URL alone cannot finish the flow
   */
  String stateOf(Flow flow, String clientNonce) {
    Bytes encoded = flow.encode();
    return BASE64.encode(Bytes.wrap(stateMac(encoded, clientNonce)).concat(encoded).toArray());
  }

  /** The flow of a state, unless it was forged, or made with another key or client nonce. */
  Optional<Flow> flowOf(String state, String clientNonce) {
    Bytes decoded = BASE64.canDecode(state) ? Bytes.wrap(BASE64.decode(state)) : Bytes.EMPTY;
    if (decoded.length() < MAC_LENGTH) {
      return Optional.empty();
    }
    Bytes encoded = decoded.suffix(MAC_LENGTH);
    return MessageDigest.isEqual(
            decoded.prefix(MAC_LENGTH).toArray(), stateMac(encoded, clientNonce))
        ? Optional.of(Rows.parse(encoded, Flow::read))
        : Optional.empty();
  }

  private byte[] stateMac(Bytes flow, String clientNonce) {
    return mac("state", new ByteWriter().blob(flow).bytes(Bytes.utf8(clientNonce)).toBytes());
  }

  private byte[] mac(String purpose, Bytes message) {
    return hmac.hashBytes(new ByteWriter().string(purpose).bytes(message).toBytes().toArray())
        .asBytes();
  }
}
