// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import static com.google.common.base.Preconditions.checkState;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.OpaqueBinding;
import io.pawl.domain.seal.SecretAccess;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A KEK that never leaves a key service with Vault's transit API. A wrapped key is the service's
/// ciphertext, in ASCII.
///
/// [#unwrap] returns empty only for a ciphertext that is malformed, that the service explicitly
/// rejects, or whose plaintext is not the length of a key. Every other failure is thrown as an
/// outage, because a member discards data that appears to be corrupted.
final class TransitKek implements Kek {
  static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(3);

  private static final int ID_HEX_DIGITS = 8;

  /// `vault:v`, the key's version, a colon, and base64 whose unused last bits are zero. A service
  /// also accepts version 0 and other values of those bits, so it would not notice every change to
  /// a wrapped key.
  private static final Pattern CANONICAL_CIPHERTEXT =
      Pattern.compile(
          "vault:v[1-9]\\d{0,8}:(%1$s{4})+(%1$s[AQgw]==|%1$s{2}[AEIMQUYcgkosw048]=)?"
              .formatted("[A-Za-z0-9+/]"));

  /// Associated data with which no key is ever wrapped.
  private static final Bytes PROBE = Bytes.utf8("pawl.probe");

  private final String keyUrl;
  private final KeyServiceClient service;

  /// Set once the service has shown that it does not ignore associated data.
  private volatile boolean checksAssociatedData;

  private volatile boolean closed;

  // The responses, in the service's JSON.
  private record Encrypted(Ciphertext data) {}

  private record Ciphertext(String ciphertext) {}

  private record Decrypted(Plaintext data) {}

  private record Plaintext(Bytes plaintext) {}

  TransitKek(String keyUrl, KeyServiceClient service) {
    this.keyUrl = keyUrl;
    this.service = service;
  }

  @Override
  public String kind() {
    return "transit";
  }

  @Override
  public WrappedDek wrap(OpaqueBinding binding, SecretBytes dek) {
    requireOpen();
    Bytes plaintext = Bytes.wrap(dek.toArray(SecretAccess.granted()));
    Map<String, ?> fields =
        Map.of("plaintext", plaintext, "associated_data", binding.associatedData());
    String ciphertext =
        KeyServiceClient.bodyOf(post("encrypt", fields), Encrypted.class).data().ciphertext();
    requireAssociatedDataIsChecked(ciphertext);
    return new WrappedDek(Bytes.utf8(ciphertext));
  }

  /// Tests once that decryption fails with the wrong associated data. An older service ignores it,
  /// which would let an attacker substitute one wrapped key for another.
  private void requireAssociatedDataIsChecked(String ciphertext) {
    if (!checksAssociatedData && decrypt(ciphertext, PROBE).isPresent()) {
      throw KekError.KEK_INSECURE.fault("%s ignores associated data.", keyUrl);
    }
    checksAssociatedData = true;
  }

  @Override
  public Optional<SecretBytes> unwrap(OpaqueBinding binding, WrappedDek wrapped) {
    requireOpen();
    return wrapped
        .bytes()
        .decodeUtf8()
        .filter(CANONICAL_CIPHERTEXT.asMatchPredicate())
        .flatMap(ciphertext -> decrypt(ciphertext, binding.associatedData()))
        .filter(dek -> dek.length() == SecretBytes.LENGTH)
        .map(dek -> SecretBytes.copyOf(dek.toArray(), SecretAccess.granted()));
  }

  /// Returns empty only if the service has examined the ciphertext and rejected it.
  private Optional<Bytes> decrypt(String ciphertext, Bytes associatedData) {
    HttpResponse<String> response =
        post("decrypt", Map.of("ciphertext", ciphertext, "associated_data", associatedData));
    boolean isRejected =
        response.statusCode() == 400
            && Stream.of("message authentication failed", "invalid ciphertext")
                .anyMatch(response.body()::contains);
    return isRejected
        ? Optional.empty()
        : Optional.of(KeyServiceClient.bodyOf(response, Decrypted.class).data().plaintext());
  }

  /// The key `.../keys/NAME` has its operations at `.../OPERATION/NAME`.
  private HttpResponse<String> post(String operation, Map<String, ?> fields) {
    String url = keyUrl.replaceFirst("/keys(/[^/]+)$", "/" + operation + "$1");
    return service.post(URI.create(url), fields);
  }

  /// Derived from the URL, so it needs no request, and survives a rotation of the key.
  @Override
  public String id() {
    requireOpen();
    return Hashing.sha256().hashString(keyUrl, UTF_8).toString().substring(0, ID_HEX_DIGITS);
  }

  private void requireOpen() {
    checkState(!closed, "The KEK is closed.");
  }

  @Override
  public void close() {
    closed = true;
    service.close();
  }
}
