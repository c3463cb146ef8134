// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;
import java.util.function.Supplier;

/// Supplies a state's key ring, and decodes it only when its row has changed. A ring can have
/// thousands of keys. Thread-safe.
final class CachedRing implements Supplier<Optional<KeyRing>> {
  private final State state;
  private volatile Optional<DecodedRow> last = Optional.empty();

  private record DecodedRow(Bytes row, KeyRing ring) {}

  CachedRing(State state) {
    this.state = state;
  }

  @Override
  public Optional<KeyRing> get() {
    return state.get(KeyRingCodec.KEY).map(this::ringIn);
  }

  private KeyRing ringIn(Bytes row) {
    return last.filter(it -> it.row().equals(row)).orElseGet(() -> decode(row)).ring();
  }

  /// Keeps a copy, because a row is a view of its page. That page may also hold an application's
  /// rows, which must leave the heap once they are removed.
  private DecodedRow decode(Bytes row) {
    Bytes copy = Bytes.wrap(row.toArray());
    DecodedRow decoded = new DecodedRow(copy, KeyRingCodec.decode(copy).orElseThrow());
    last = Optional.of(decoded);
    return decoded;
  }
}
