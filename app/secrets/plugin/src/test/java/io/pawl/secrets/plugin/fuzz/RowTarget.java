// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.state.RowCodecs;
import java.util.List;
import java.util.Map;

/**
 * The rows of the store, including the key ring and stored results. One that decodes must encode to
 * the same bytes. The first byte of the input selects the key.
 */
final class RowTarget implements FuzzTarget {
  private final Map<Bytes, Bytes> rows = Samples.rows(Samples.store());
  private final List<Bytes> keys = List.copyOf(rows.keySet());

  @Override
  public List<Bytes> seeds() {
    return rows.entrySet().stream()
        .map(row -> new ByteWriter().u8(keys.indexOf(row.getKey())).bytes(row.getValue()).toBytes())
        .toList();
  }

  @Override
  public void test(Bytes input) {
    if (input.isEmpty()) {
      return;
    }
    Bytes key = keys.get(Byte.toUnsignedInt(input.toArray()[0]) % keys.size());
    Bytes row = input.suffix(1);
    Errors.unlessRejected(() -> RowCodecs.reencode(key, row))
        .ifPresent(encoded -> assertThat(encoded).isEqualTo(row));
  }
}
