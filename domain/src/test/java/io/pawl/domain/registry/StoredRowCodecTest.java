// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Covers inputs that have the right length but are inconsistent. The vectors cover the layout.
class StoredRowCodecTest {
  private static final Bytes KEY =
      StoredRowCodec.encodeKey(new WriterKey(new DekId(7), new NodeSlot(0xabcd)));

  /// The namespace occupies bytes 0 to 19, and the separator is byte 24.
  @ParameterizedTest
  @ValueSource(ints = {0, 19, 24})
  void a_key_with_a_corrupt_namespace_or_separator_is_malformed(int index) {
    byte[] corrupt = KEY.toArray();
    corrupt[index] ^= 1;

    assertThat(errorOf(StoredRowCodec.decodeKey(Bytes.copyOf(corrupt))))
        .isEqualTo(CoreError.REGISTRY_KEY_MALFORMED);
  }

  @Test
  void a_row_whose_owner_belongs_in_another_slot_is_malformed() {
    LocalEpoch epoch = new LocalEpoch(1);
    WriterRow row = new WriterRow(new NodeId(0xabce), epoch, epoch, new Incarnation(1, 2));

    assertThat(errorOf(StoredRowCodec.decode(KEY, StoredRowCodec.encodeValue(row))))
        .isEqualTo(CoreError.REGISTRY_ROW_MALFORMED);
  }

  private static Sentinel errorOf(Decoded<?> decoded) {
    return catchThrowableOfType(Fault.class, decoded::orElseThrow).sentinel();
  }
}
