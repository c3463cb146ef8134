// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.docs;

import static java.math.BigInteger.ONE;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// The algorithms that the formats name, built from the JDK's primitives alone. They share no code
/// with Pawl or Tink, and so can confirm the [test vectors][TestVectorsTest]. They are slow, and do
/// not run in constant time.
final class JdkCiphers {
  private static final int BLOCK = 16;
  private static final int GCM_NONCE = 12;

  /// The polynomial of CMAC's field: x^128 + x^7 + x^2 + x + 1.
  private static final BigInteger POLYNOMIAL = ONE.shiftLeft(128).or(BigInteger.valueOf(0x87));

  private JdkCiphers() {}

  static byte[] hmac(byte[] key, byte[] message) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(key, "HmacSHA256"));
    return mac.doFinal(message);
  }

  /// HKDF-SHA256 without a salt.
  static byte[] hkdf(byte[] key, byte[] info, int length) throws GeneralSecurityException {
    return KDF.getInstance("HKDF-SHA256")
        .deriveData(HKDFParameterSpec.ofExtract().addIKM(key).thenExpand(info, length));
  }

  /// Decrypts `nonce | ciphertext | tag` with AES-GCM.
  static byte[] decryptGcm(byte[] key, byte[] sealed, byte[] associatedData)
      throws GeneralSecurityException {
    Cipher gcm = Cipher.getInstance("AES/GCM/NoPadding");
    gcm.init(
        Cipher.DECRYPT_MODE,
        new SecretKeySpec(key, "AES"),
        new GCMParameterSpec(8 * BLOCK, sealed, 0, GCM_NONCE));
    gcm.updateAAD(associatedData);
    return gcm.doFinal(sealed, GCM_NONCE, sealed.length - GCM_NONCE);
  }

  /// Decrypts `tag | ciphertext` with AES-SIV (RFC 5297, section 2.7). It supports one string of
  /// associated data, and a plaintext of at least one block.
  static byte[] decryptSiv(byte[] key, byte[] sealed, byte[] associatedData)
      throws GeneralSecurityException {
    SecretKeySpec macKey = new SecretKeySpec(key, 0, key.length / 2, "AES");
    SecretKeySpec ctrKey = new SecretKeySpec(key, key.length / 2, key.length / 2, "AES");
    byte[] tag = Arrays.copyOf(sealed, BLOCK);

    byte[] counter = toBlock(toNumber(tag).clearBit(63).clearBit(31));
    Cipher ctr = Cipher.getInstance("AES/CTR/NoPadding");
    ctr.init(Cipher.DECRYPT_MODE, ctrKey, new IvParameterSpec(counter));
    byte[] plaintext = ctr.doFinal(sealed, BLOCK, sealed.length - BLOCK);

    BigInteger chained = doubled(cmac(macKey, new byte[BLOCK])).xor(cmac(macKey, associatedData));
    if (!cmac(macKey, xorEnd(plaintext, chained)).equals(toNumber(tag))) {
      throw new AEADBadTagException();
    }
    return plaintext;
  }

  /// AES-CMAC (RFC 4493), of a message that is not empty.
  private static BigInteger cmac(SecretKeySpec key, byte[] message)
      throws GeneralSecurityException {
    BigInteger subkey = doubled(cbcMac(key, new byte[BLOCK]));
    if (message.length % BLOCK == 0) {
      return cbcMac(key, xorEnd(message, subkey));
    }
    byte[] padded = Arrays.copyOf(message, Math.ceilDiv(message.length, BLOCK) * BLOCK);
    padded[message.length] = (byte) 0x80;
    return cbcMac(key, xorEnd(padded, doubled(subkey)));
  }

  private static BigInteger cbcMac(SecretKeySpec key, byte[] blocks)
      throws GeneralSecurityException {
    Cipher cbc = Cipher.getInstance("AES/CBC/NoPadding");
    cbc.init(Cipher.ENCRYPT_MODE, key, new IvParameterSpec(new byte[BLOCK]));
    return toNumber(lastBlock(cbc.doFinal(blocks)));
  }

  private static BigInteger doubled(BigInteger block) {
    BigInteger shifted = block.shiftLeft(1);
    return shifted.testBit(128) ? shifted.xor(POLYNOMIAL) : shifted;
  }

  private static byte[] xorEnd(byte[] message, BigInteger mask) {
    byte[] end = toBlock(toNumber(lastBlock(message)).xor(mask));
    return ByteBuffer.wrap(message.clone()).put(message.length - BLOCK, end).array();
  }

  private static BigInteger toNumber(byte[] block) {
    return new BigInteger(1, block);
  }

  /// The extra bit keeps the number's leading zeros.
  private static byte[] toBlock(BigInteger number) {
    return lastBlock(number.setBit(128).toByteArray());
  }

  private static byte[] lastBlock(byte[] bytes) {
    return Arrays.copyOfRange(bytes, bytes.length - BLOCK, bytes.length);
  }
}
