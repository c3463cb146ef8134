// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import io.pawl.domain.visibility.Api;
import io.pawl.domain.visibility.Audience;
import io.pawl.domain.wire.Bytes;

/// What a wrapped key is bound to, such as its cluster and its id. A KEK authenticates the binding
/// together with the key, and does not interpret it.
@Api(Audience.ADAPTERS)
public interface OpaqueBinding {
  /// Returns the bytes to authenticate. They are not secret, and need not be stored.
  Bytes associatedData();
}
