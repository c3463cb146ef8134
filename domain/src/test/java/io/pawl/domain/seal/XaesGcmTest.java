// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import static io.pawl.domain.seal.SealFixtures.CLUSTER;
import static io.pawl.domain.seal.SealFixtures.DEK;
import static io.pawl.domain.seal.SealFixtures.secret;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.aead.XAesGcmKey;
import com.google.crypto.tink.aead.XAesGcmParameters;
import com.google.crypto.tink.aead.internal.XAesGcm;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.wire.Bytes;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.Cipher;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the cipher against the C2SP test vectors for XAES-256-GCM, and against Tink.
class XaesGcmTest {
  private static final byte[] CONTEXT = {1, 2, 3};
  private static final int SALT_OFFSET = 6;

  private final byte[] dek = HexFormat.of().parseHex("0123456789abcdef".repeat(4));
  private final Keystore keys =
      SealFixtures.keystore(CLUSTER, DEK, SecretBytes.copyOf(dek, SecretAccess.granted()));

  /// Calls the cipher directly, because an envelope cannot carry the vectors' associated data.
  @ParameterizedTest
  @CsvSource({
    "1, '', ce546ef63c9cc60765923609b33a9a1974e96e52daf2fcf7075e2271",
    "3, c2sp.org/XAES-256-GCM, 986ec1832593df5443a179437fd083bf3fdb41abd740a21f71eb769d"
  })
  void derived_keys_match_the_specification(int key, String associatedData, String ciphertext)
      throws GeneralSecurityException {
    byte[] nonce = "ABCDEFGHIJKLMNOPQRSTUVWX".getBytes(US_ASCII);
    byte[] dek = secret(key).toArray(SecretAccess.granted());
    Cipher cipher =
        XaesGcm.gcm(
            Cipher.ENCRYPT_MODE,
            XaesGcm.derive(dek, Salt.fromPrefix(nonce)),
            Arrays.copyOfRange(nonce, Salt.LENGTH, nonce.length),
            associatedData.getBytes(US_ASCII));

    assertThat(cipher.doFinal("XAES-256-GCM".getBytes(US_ASCII)))
        .isEqualTo(HexFormat.of().parseHex(ciphertext));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 5000})
  void tink_opens_what_pawl_seals(int length) throws GeneralSecurityException {
    byte[] plaintext = plaintext(length);
    Sealer sealer = new Sealer(keys, SealFixtures.sequence(), SealFixtures.RANDOM);

    byte[] envelope = sealer.seal(plaintext, CONTEXT);

    byte[] fromSalt = Arrays.copyOfRange(envelope, SALT_OFFSET, envelope.length);
    assertThat(tink(dek).decrypt(fromSalt, associatedData())).isEqualTo(plaintext);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 5000})
  void pawl_opens_what_tink_seals(int length) throws GeneralSecurityException {
    byte[] plaintext = plaintext(length);

    Bytes envelope = sealedByTink(dek, plaintext);

    assertThat(new Opener(keys).open(envelope, CONTEXT)).isEqualTo(plaintext);
  }

  /// For these keys, the block that CMAC doubles starts with 00, 7f and 80 respectively.
  @ParameterizedTest
  @ValueSource(ints = {362, 78, 292})
  void key_derivation_matches_tink_on_both_sides_of_the_carry(int key)
      throws GeneralSecurityException {
    byte[] dek = HexFormat.of().parseHex("%064x".formatted(key));
    Opener opener =
        new Opener(
            SealFixtures.keystore(CLUSTER, DEK, SecretBytes.copyOf(dek, SecretAccess.granted())));

    assertThat(opener.open(sealedByTink(dek, plaintext(1)), CONTEXT)).isEqualTo(plaintext(1));
  }

  private Bytes sealedByTink(byte[] dek, byte[] plaintext) throws GeneralSecurityException {
    byte[] header = Arrays.copyOf(associatedData(), SALT_OFFSET);
    return Bytes.wrap(header).concat(Bytes.wrap(tink(dek).encrypt(plaintext, associatedData())));
  }

  private static Aead tink(byte[] dek) throws GeneralSecurityException {
    return XAesGcm.create(
        XAesGcmKey.create(
            XAesGcmParameters.create(XAesGcmParameters.Variant.NO_PREFIX, Salt.LENGTH),
            com.google.crypto.tink.util.SecretBytes.copyFrom(dek, InsecureSecretKeyAccess.get()),
            null));
  }

  private byte[] associatedData() {
    return Envelope.associatedData(new KeyBinding(CLUSTER, DEK, Purpose.STORAGE), CONTEXT);
  }

  private static byte[] plaintext(int length) {
    byte[] plaintext = new byte[length];
    Arrays.fill(plaintext, (byte) 'x');
    return plaintext;
  }
}
