// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.snapshot;

import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.ports.kek.Kek;
import java.util.Optional;

/// Supplies the storage key that the header of a snapshot or a store carries in wrapped form. It
/// comes from a member's unwrapped keys, or from the KEK.
@FunctionalInterface
public interface KeyUnwrapper {

  /// Has the contract of [Kek#unwrap].
  Optional<SecretBytes> unwrap(KeyBinding binding, WrappedDek wrapped);
}
