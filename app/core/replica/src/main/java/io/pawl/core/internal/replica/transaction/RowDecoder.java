// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import io.pawl.domain.wire.Bytes;

/// The codecs of one of the application's tables, with which a simulation shows the rows that a
/// transaction wrote. What they return is secret, so a node never calls them through this type.
public interface RowDecoder {
  Object key(Bytes storedKey);

  Object value(Bytes plaintext);
}
