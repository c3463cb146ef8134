// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import io.pawl.ports.kek.Kek;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.ServiceLoader;

/// Opens KEKs in AWS KMS. Its implementation is an optional module, because the SDK is large.
public interface KmsConnector {
  /// Opens a KEK whose calls to KMS fail after the timeout. The caller must close it.
  Kek open(String arn, Optional<URI> endpoint, Duration timeout);

  /// Returns the implementation on the class path.
  ///
  /// @throws IllegalStateException if there is none
  static KmsConnector installed() {
    return ServiceLoader.load(KmsConnector.class, KmsConnector.class.getClassLoader())
        .findFirst()
        .orElseThrow(() ->
            new IllegalStateException(
                "The KEK is in AWS KMS, but the class path has no support for it. Add a"
                    + " dependency on io.pawl:pawl-kek-aws."));
  }
}
