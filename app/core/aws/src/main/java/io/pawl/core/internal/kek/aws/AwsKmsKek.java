// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek.aws;

import static com.google.common.base.Preconditions.checkState;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.OpaqueBinding;
import io.pawl.domain.seal.SecretAccess;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/// A KEK that never leaves AWS KMS. A wrapped key has this format:
///
/// ```
/// first 8 bytes of SHA-256(key_id | ciphertext) | ciphertext
/// ```
///
/// A KMS ciphertext names the key that encrypted it. If the ciphertext is damaged or from another
/// key, KMS may therefore deny access, which looks like an outage. The checksum detects such a
/// ciphertext without a request. It does not authenticate the ciphertext: KMS does.
///
/// This class zeroes its own copies of a DEK. It cannot reach the copies that the AWS SDK makes.
final class AwsKmsKek implements Kek {
  private static final int CHECKSUM_BYTES = 8;
  private static final int ID_HEX_DIGITS = 8;

  /// The ID at the end of the ARN. Unlike the whole ARN, it is the same for all replicas of a
  /// multi-Region key.
  private final String keyId;

  private final AwsKmsClient kms;
  private volatile boolean closed;

  AwsKmsKek(String arn, AwsKmsClient kms) {
    this.keyId = arn.substring(arn.indexOf('/') + 1);
    this.kms = kms;
  }

  @Override
  public String kind() {
    return "awskms";
  }

  @Override
  public WrappedDek wrap(OpaqueBinding binding, SecretBytes dek) {
    requireOpen();
    byte[] plaintext = dek.toArray(SecretAccess.granted());
    try {
      Bytes ciphertext = kms.encrypt(plaintext, encryptionContext(binding));
      return new WrappedDek(checksum(ciphertext).concat(ciphertext));
    } finally {
      Arrays.fill(plaintext, (byte) 0);
    }
  }

  @Override
  public Optional<SecretBytes> unwrap(OpaqueBinding binding, WrappedDek wrapped) {
    requireOpen();
    if (wrapped.bytes().length() <= CHECKSUM_BYTES) {
      return Optional.empty();
    }
    Bytes ciphertext = wrapped.bytes().suffix(CHECKSUM_BYTES);
    if (!wrapped.bytes().startsWith(checksum(ciphertext))) {
      return Optional.empty();
    }
    return kms.decrypt(ciphertext, encryptionContext(binding)).flatMap(AwsKmsKek::takeDek);
  }

  /// Zeroes the plaintext, and returns it as a DEK unless it has the wrong length.
  private static Optional<SecretBytes> takeDek(byte[] plaintext) {
    try {
      return plaintext.length == SecretBytes.LENGTH
          ? Optional.of(SecretBytes.copyOf(plaintext, SecretAccess.granted()))
          : Optional.empty();
    } finally {
      Arrays.fill(plaintext, (byte) 0);
    }
  }

  private static Map<String, String> encryptionContext(OpaqueBinding binding) {
    return Map.of("pawl:binding", binding.associatedData().toHex());
  }

  private Bytes checksum(Bytes ciphertext) {
    byte[] input = Bytes.utf8(keyId).concat(ciphertext).toArray();
    return Bytes.wrap(Hashing.sha256().hashBytes(input).asBytes()).prefix(CHECKSUM_BYTES);
  }

  @Override
  public String id() {
    requireOpen();
    return Hashing.sha256().hashString(keyId, UTF_8).toString().substring(0, ID_HEX_DIGITS);
  }

  private void requireOpen() {
    checkState(!closed, "The KEK is closed.");
  }

  @Override
  public void close() {
    closed = true;
    kms.close();
  }
}
