// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.kek;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.OpaqueBinding;
import io.pawl.domain.seal.SecretBytes;
import java.util.List;
import java.util.Optional;

/// A handle to a key encryption key (KEK), which wraps and unwraps data encryption keys (DEKs)
/// without exposing its own key material. Thread-safe.
///
/// Operations that use the key throw a [io.pawl.domain.fault.Fault] with `KEK_UNAVAILABLE` if the
/// device or service that holds it is down or denies access, and [IllegalStateException] after
/// [#close()].
public interface Kek extends AutoCloseable {

  /// Opens KEKs of a kind that Pawl does not know. It is discovered through
  /// [java.util.ServiceLoader].
  interface Provider {
    /// Returns the URI scheme of this provider's locators, such as `hsm`. It has at least two
    /// characters. A provider is never asked for the built-in schemes `arn`, `http`, `https` and
    /// `pkcs11`.
    String scheme();

    /// Opens a KEK, which the caller closes.
    ///
    /// @param locator includes the scheme
    /// @throws Fault if the KEK is missing, unavailable, malformed or insecure
    Kek open(String locator);
  }

  /// Returns the provider type, such as `file`, `pkcs11` or `transit`.
  String kind();

  /// Wraps a DEK under a fresh nonce. It can only be unwrapped with the same binding.
  WrappedDek wrap(OpaqueBinding binding, SecretBytes dek);

  /// Unwraps a DEK, which the caller must close. Returns empty if the key was wrapped with a
  /// different KEK or binding, or is corrupted; these cases are indistinguishable. An outage must
  /// throw instead, because a member discards data that appears to be corrupted.
  Optional<SecretBytes> unwrap(OpaqueBinding binding, WrappedDek wrapped);

  /// Wraps a DEK that must not be lost, and checks that the result unwraps to it. A remote KEK can
  /// report success and still return something else.
  ///
  /// @throws Fault `KEK_MISMATCH` if the result does not unwrap to the DEK
  default WrappedDek wrapAndVerify(OpaqueBinding binding, SecretBytes dek) {
    WrappedDek wrapped = wrap(binding, dek);
    // During a KEK replacement, check with the new KEK alone, since that is the one that wrapped.
    Optional<SecretBytes> unwrapped = all().getFirst().unwrap(binding, wrapped);
    boolean isSame = unwrapped.filter(dek::isSameAs).isPresent();
    unwrapped.ifPresent(SecretBytes::close);
    if (!isSame) {
      throw KekError.KEK_MISMATCH.fault("The KEK cannot unwrap a key that it has just wrapped.");
    }
    return wrapped;
  }

  /// Returns whether [#unwrap] would succeed.
  default boolean canUnwrap(OpaqueBinding binding, WrappedDek wrapped) {
    Optional<SecretBytes> dek = unwrap(binding, wrapped);
    dek.ifPresent(SecretBytes::close);
    return dek.isPresent();
  }

  /// Returns a fingerprint of eight hex digits that identifies this KEK without revealing it. The
  /// same key has the same id in a file and in a PKCS#11 token. Works during an outage.
  String id();

  /// Returns the underlying KEKs: this one, or the new and the old one during a KEK replacement. A
  /// provider must not override this.
  default List<Kek> all() {
    return List.of(this);
  }

  @Override
  void close();
}
