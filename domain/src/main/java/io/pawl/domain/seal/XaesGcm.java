// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// XAES-256-GCM (`c2sp.org/XAES-256-GCM`): AES-256-GCM under a key that is derived from the DEK and
/// a salt. Each thread has its own ciphers. [KeyWrap] also uses this class, for plain AES and
/// AES-GCM.
final class XaesGcm {
  static final int NONCE_LENGTH = 12;
  static final int TAG_LENGTH = 16;

  private static final int BLOCK = 16;

  /// Cached per thread, because looking up a cipher costs more than encrypting a short message.
  private static final ThreadLocal<Cipher> AES = ThreadLocal.withInitial(XaesGcm::newAes);

  private static final ThreadLocal<Cipher> GCM = ThreadLocal.withInitial(XaesGcm::newGcm);

  private XaesGcm() {}

  private static Cipher newCipher(String transformation) {
    try {
      return Cipher.getInstance(transformation);
    } catch (GeneralSecurityException e) {
      throw bug(e);
    }
  }

  static Cipher newAes() {
    return newCipher("AES/ECB/NoPadding");
  }

  static Cipher newGcm() {
    return newCipher("AES/GCM/NoPadding");
  }

  /// Derives a message key, each half of which is the CMAC-AES-256 of one block under the DEK:
  ///
  /// ```
  /// counter u16 = 1 or 2 | 'X' | 00 | salt 12
  /// ```
  ///
  /// The CMAC of a single block is the encryption of that block XOR a subkey.
  static SecretKey derive(byte[] dek, Salt salt) {
    Cipher aes = AES.get();
    byte[] derived = new byte[0];
    try {
      aes.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(dek, "AES"));
      byte[] subkey = doubled(aes.doFinal(new byte[BLOCK]));
      byte[] blocks = derivationBlocks(salt);
      for (int i = 0; i < blocks.length; i++) {
        blocks[i] ^= subkey[i % BLOCK];
      }
      derived = aes.doFinal(blocks);
      return new SecretKeySpec(derived, "AES");
    } catch (GeneralSecurityException e) {
      throw bug(e);
    } finally {
      Arrays.fill(derived, (byte) 0);
    }
  }

  private static byte[] derivationBlocks(Salt salt) {
    byte[] blocks = new byte[2 * BLOCK];
    byte[] saltBytes = salt.bytes().toArray();
    for (int counter = 1; counter <= 2; counter++) {
      int start = (counter - 1) * BLOCK;
      blocks[start + 1] = (byte) counter;
      blocks[start + 2] = 'X';
      System.arraycopy(saltBytes, 0, blocks, start + BLOCK - Salt.LENGTH, Salt.LENGTH);
    }
    return blocks;
  }

  /// Multiplies the block by x in GF(2^128), which is how CMAC derives its subkey. That shifts the
  /// block left by one bit, and XORs `0x87` into the last byte if the top bit was set (RFC 4493).
  private static byte[] doubled(byte[] block) {
    byte[] doubled = new byte[BLOCK];
    for (int i = 0; i < BLOCK; i++) {
      int carry = i + 1 < BLOCK ? Byte.toUnsignedInt(block[i + 1]) >>> 7 : 0;
      doubled[i] = (byte) (block[i] << 1 | carry);
    }
    doubled[BLOCK - 1] ^= (byte) (block[0] < 0 ? 0x87 : 0);
    return doubled;
  }

  /// Returns this thread's cipher, initialized for one message.
  static Cipher gcm(int mode, SecretKey key, byte[] nonce, byte[] associatedData)
      throws GeneralSecurityException {
    return init(GCM.get(), mode, key, nonce, associatedData);
  }

  static Cipher init(Cipher gcm, int mode, SecretKey key, byte[] nonce, byte[] associatedData)
      throws GeneralSecurityException {
    gcm.init(mode, key, new GCMParameterSpec(Byte.SIZE * TAG_LENGTH, nonce));
    gcm.updateAAD(associatedData);
    return gcm;
  }

  /// Every JDK provides these ciphers and the arguments are validated, so a failure is a bug.
  static IllegalStateException bug(GeneralSecurityException failure) {
    return new IllegalStateException("Unexpected failure of a JDK cipher.", failure);
  }
}
