// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.state;

import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.arbitrary.UnencryptedEnvelope;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import io.pawl.secrets.features.kv.state.ValueChange.Condition;
import io.pawl.secrets.features.kv.state.ValueChange.Mark;
import io.pawl.secrets.features.kv.state.ValueChange.Put;
import io.pawl.secrets.features.kv.state.ValueChange.Reencrypt;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueChangeTest {
  private static final ValueName NAME = new ValueName("app/db");

  @Test
  void a_plaintext_is_limited_to_1_mib() {
    assertLimit(1 << 20, length -> put("", envelope(length)));
    assertLimit(1 << 20, length -> new Reencrypt(NAME, 1, 1, envelope(length)));
  }

  @Test
  void a_truncated_envelope_is_rejected() {
    Bytes truncated = envelope(0).prefix(45);

    assertThatIllegalArgumentException().isThrownBy(() -> put("", truncated));
  }

  @Test
  void a_media_type_is_limited_to_100_printable_ascii_characters() {
    assertLimit(100, length -> put("a".repeat(length), envelope(0)));
    assertThatIllegalArgumentException().isThrownBy(() -> put("text/plain\r\n", envelope(0)));
  }

  @Test
  void a_mark_is_limited_to_100_versions() {
    assertLimit(100, count -> new Mark(NAME, MarkKind.DELETE, nCopies(count, 1L)));
  }

  @ParameterizedTest
  @CsvSource({"DELETE, 1", "RESTORE, 2", "DESTROY, 3"})
  void a_mark_has_a_stable_wire_code(MarkKind kind, int code) {
    assertThat(kind.code()).isEqualTo(code);
  }

  @Test
  void an_unknown_mark_code_is_rejected() {
    ByteWriter out = new ByteWriter();
    new Mark(NAME, MarkKind.DESTROY, List.of()).writeTo(out);
    Bytes mark = out.toBytes();
    Bytes unknown = new ByteWriter().bytes(mark.prefix(mark.length() - 2)).u8(4).u8(0).toBytes();

    assertThatThrownBy(
            () ->
                Decoded.parse(unknown, CoreError.ENTRY_MALFORMED, ValueChange::read).orElseThrow())
        .hasMessageContaining("Unknown mark 4.");
  }

  @Test
  void the_only_negative_revision_in_a_condition_means_no_condition() {
    assertThat(new Condition(-1)).isEqualTo(Condition.NONE);
    assertThatIllegalArgumentException().isThrownBy(() -> new Condition(-2));
  }

  private static void assertLimit(int limit, IntFunction<ValueChange> constructor) {
    assertThatNoException().isThrownBy(() -> constructor.apply(limit));
    assertThatIllegalArgumentException().isThrownBy(() -> constructor.apply(limit + 1));
  }

  private static Put put(String type, Bytes envelope) {
    return new Put(NAME, Condition.NONE, type, envelope);
  }

  private static Bytes envelope(int plaintextLength) {
    return UnencryptedEnvelope.of(new DekId(7), Bytes.copyOf(new byte[plaintextLength]));
  }
}
