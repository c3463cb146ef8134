// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.jwt.io;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.RSAKey;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.protocol.tls.TestCa;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Base64;
import java.util.Map;

/** Signs JWTs with the JDK alone, so that a test controls every byte of the header. */
public record TestIssuer(String keyId, String algorithm, KeyPair keys) {
  public static TestIssuer ec(String keyId) {
    return new TestIssuer(keyId, "ES256", TestCa.keys("EC", 256));
  }

  static TestIssuer rsa(String keyId, int bits) {
    return new TestIssuer(keyId, "RS256", TestCa.sharedKeys("RSA", bits));
  }

  public String sign(Map<String, ?> claims) {
    return sign(Map.of("alg", algorithm, "kid", keyId), Json.write(claims));
  }

  String sign(Map<String, ?> header, String payload) {
    String input = signingInput(header, payload);
    try {
      Signature signer =
          Signature.getInstance(
              algorithm.equals("RS256") ? "SHA256withRSA" : "SHA256withECDSAinP1363Format");
      signer.initSign(keys.getPrivate());
      signer.update(input.getBytes(UTF_8));
      return input + "." + base64(signer.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  static String signingInput(Map<String, ?> header, String payload) {
    return base64(Json.write(header).getBytes(UTF_8)) + "." + base64(payload.getBytes(UTF_8));
  }

  static String base64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  public String pem() {
    return "-----BEGIN PUBLIC KEY-----\n%s\n-----END PUBLIC KEY-----\n"
        .formatted(Base64.getMimeEncoder().encodeToString(keys.getPublic().getEncoded()));
  }

  public Map<String, Object> jwk() {
    return keys.getPublic() instanceof RSAPublicKey rsa
        ? new RSAKey.Builder(rsa).keyID(keyId).build().toJSONObject()
        : new ECKey.Builder(Curve.P_256, (ECPublicKey) keys.getPublic())
            .keyID(keyId)
            .build()
            .toJSONObject();
  }
}
