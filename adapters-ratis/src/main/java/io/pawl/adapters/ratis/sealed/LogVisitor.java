// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import io.pawl.domain.key.DekId;
import io.pawl.domain.wire.Bytes;

/** Receives the entries of a {@link StoredLog} in log order. */
public interface LogVisitor {

  /** Called before the entries of each segment file. */
  default void segment(String file) {}

  /** Called for an encrypted entry. */
  void sealed(long index, DekId key, Bytes envelope);

  /** Called for an entry with plaintext application data. */
  void plain(long index, Bytes data);

  /** Called for an entry without application data, such as a membership change. */
  default void other() {}

  /** Called if the current segment is unreadable from this offset onward. */
  void damaged(long offset, String reason);
}
