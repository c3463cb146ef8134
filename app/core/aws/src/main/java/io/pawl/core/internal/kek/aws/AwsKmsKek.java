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
import java.util.Map;
import java.util.Optional;

/// A KEK that never leaves AWS KMS. A wrapped key has this format:
///
/// ```
/// first 8 bytes of SHA-256(key_id | ciphertext) | ciphertext
/// ```
///
/// A KMS ciphertext names its own key, so KMS may deny access to a foreign or damaged one, which
/// looks like an outage. The checksum detects those without a request. It does not authenticate the
/// ciphertext: KMS does.
final class AwsKmsKek implements Kek {
  private static final int CHECKSUM_BYTES = 8;

  /// Unlike the ARN, this is the same for all replicas of a multi-Region key.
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
    Bytes plaintext = Bytes.wrap(dek.toArray(SecretAccess.granted()));
    Bytes ciphertext = kms.encrypt(plaintext, encryptionContext(binding));
    return new WrappedDek(checksum(ciphertext).concat(ciphertext));
  }

  @Override
  public Optional<SecretBytes> unwrap(OpaqueBinding binding, WrappedDek wrapped) {
    requireOpen();
    return Optional.of(wrapped.bytes())
        .filter(bytes -> bytes.length() > CHECKSUM_BYTES)
        .map(bytes -> bytes.suffix(CHECKSUM_BYTES))
        .filter(ciphertext -> wrapped.bytes().startsWith(checksum(ciphertext)))
        .flatMap(ciphertext -> kms.decrypt(ciphertext, encryptionContext(binding)))
        .filter(dek -> dek.length() == SecretBytes.LENGTH)
        .map(dek -> SecretBytes.copyOf(dek.toArray(), SecretAccess.granted()));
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
    return Hashing.sha256().hashString(keyId, UTF_8).toString().substring(0, 8);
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
