// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.visibility.Api;
import io.pawl.domain.visibility.Audience;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;
import java.util.function.BiPredicate;

/// A read-only ordered map of bytes. Keys are compared as unsigned bytes.
@Api(Audience.ADAPTERS)
public interface OrderedBytes {

  OrderedBytes EMPTY =
      new OrderedBytes() {
        @Override
        public Optional<Bytes> get(Bytes key) {
          return Optional.empty();
        }

        @Override
        public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
          // Nothing to visit.
        }
      };

  Optional<Bytes> get(Bytes key);

  /// Visits the rows in order, until the visitor returns false. The first key is `from` or, if that
  /// does not exist, the next higher one. The scan reads a consistent snapshot and does not see
  /// later commits.
  void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor);

  /// Like [#scan], but ends before the key `to`. A storage engine need not override this. Pawl's
  /// state machine does, to include the writes that it has not committed yet.
  default void scanRange(Bytes from, Bytes to, BiPredicate<Bytes, Bytes> visitor) {
    scan(from, (key, row) -> key.compareTo(to) < 0 && visitor.test(key, row));
  }
}
