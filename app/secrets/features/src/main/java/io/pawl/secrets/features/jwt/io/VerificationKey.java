// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.jwt.io;

import com.nimbusds.jose.Algorithm;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.AsymmetricJWK;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.util.X509CertUtils;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A trusted public key. Its type determines the verifier, so a JWT's header cannot make it serve as
 * an HMAC secret.
 *
 * @param algorithm the only one that the key may be used with, if its provider says so
 */
record VerificationKey(JWSVerifier verifier, @Nullable String id, @Nullable Algorithm algorithm) {
  /** Required by RFC 7518, section 3.3. */
  private static final int MIN_RSA_BITS = 2048;

  private static final Pattern PUBLIC_KEY =
      Pattern.compile("\\s*-----BEGIN PUBLIC KEY-----([\\w+/=\\s]+)-----END PUBLIC KEY-----\\s*");

  /** Returns empty for a key that is weak, of an unsupported type, or not meant for signatures. */
  static Optional<VerificationKey> fromJwk(JWK jwk) {
    try {
      return jwk instanceof AsymmetricJWK key && !KeyUse.ENCRYPTION.equals(jwk.getKeyUse())
          ? verifierFor(key.toPublicKey())
              .map(verifier -> new VerificationKey(verifier, jwk.getKeyID(), jwk.getAlgorithm()))
          : Optional.empty();
    } catch (JOSEException unsupported) {
      return Optional.empty();
    }
  }

  static VerificationKey fromPem(String pem) {
    return decode(pem)
        .flatMap(VerificationKey::verifierFor)
        .map(verifier -> new VerificationKey(verifier, null, null))
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "Each of jwt_validation_pubkeys must be a public key or a certificate in PEM format, for RSA with at least 2048 bits or for ECDSA."));
  }

  /** Parses a PEM key with the JDK, because Nimbus needs Bouncy Castle for a bare public key. */
  private static Optional<PublicKey> decode(String pem) {
    Matcher key = PUBLIC_KEY.matcher(pem);
    if (!key.matches()) {
      return Optional.ofNullable(X509CertUtils.parse(pem)).map(X509Certificate::getPublicKey);
    }
    X509EncodedKeySpec der = new X509EncodedKeySpec(Base64.getMimeDecoder().decode(key.group(1)));
    return decode(der, "RSA").or(() -> decode(der, "EC"));
  }

  private static Optional<PublicKey> decode(X509EncodedKeySpec der, String type) {
    try {
      return Optional.of(KeyFactory.getInstance(type).generatePublic(der));
    } catch (GeneralSecurityException otherType) {
      return Optional.empty();
    }
  }

  private static Optional<JWSVerifier> verifierFor(PublicKey key) {
    if (key instanceof RSAPublicKey rsa && rsa.getModulus().bitLength() >= MIN_RSA_BITS) {
      return Optional.of(new RSASSAVerifier(rsa));
    }
    try {
      return key instanceof ECPublicKey ec ? Optional.of(new ECDSAVerifier(ec)) : Optional.empty();
    } catch (JOSEException unsupportedCurve) {
      return Optional.empty();
    }
  }

  boolean isNamedBy(JWSObject jws) {
    return id != null && id.equals(jws.getHeader().getKeyID());
  }

  boolean signed(JWSObject jws) {
    JWSHeader header = jws.getHeader();
    try {
      return (id == null || header.getKeyID() == null || isNamedBy(jws))
          && (algorithm == null || algorithm.equals(header.getAlgorithm()))
          && verifier.verify(header, jws.getSigningInput(), jws.getSignature());
    } catch (JOSEException otherAlgorithm) {
      return false;
    }
  }
}
