// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.machine.RefusalCode.Format;
import io.pawl.domain.machine.RefusalCode.Layout;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.machine.Result.Refused;
import io.pawl.domain.registry.Incarnation;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.RegistrationOutcome.Advanced;
import io.pawl.domain.registry.RegistrationOutcome.Inserted;
import io.pawl.domain.registry.RegistrationOutcome.Replayed;
import io.pawl.domain.registry.RegistrationResults;
import io.pawl.domain.registry.WriterRow;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pins the stored forms of a result, which are part of the state digest. */
class ResultEncodingTest {
  private static final Layout LAYOUT =
      RefusalCode.code(200).withNames("title").withNumbers("size", "node");
  private static final RefusalCode TOO_LONG =
      () -> new Format(LAYOUT, CoreError.INPUT_MALFORMED, "{node:hex}: {title} has {size} bytes.");

  @Test
  void a_refusal_is_stored_as_its_arguments_and_worded_when_it_is_read() {
    Bytes stored = Refusal.named(TOO_LONG, "$1", 16, 255).encode();

    assertThat(stored).isEqualTo(hex("02 00c8 0002 2431 0000000000000010 00000000000000ff"));
    assertThat(StoredResult.decode(stored, codes()).orElseThrow().toResult())
        .isEqualTo(new Refused(CoreError.INPUT_MALFORMED, "00000000000000ff: $1 has 16 bytes."));
  }

  @Test
  void the_arguments_and_the_message_must_match_the_layout() {
    assertThatIllegalArgumentException().isThrownBy(() -> Refusal.of(TOO_LONG, 16, 255));
    assertThatIllegalArgumentException().isThrownBy(() -> Refusal.named(TOO_LONG, "a", 16));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Format(LAYOUT, CoreError.INPUT_MALFORMED, "{name} is too long."));
  }

  @Test
  void a_success_is_stored_as_its_revision_and_version() {
    assertThat(new Done(3, 2).encode()).isEqualTo(hex("01 0000000000000003 0000000000000002"));
  }

  @Test
  void an_accepted_registration_is_stored_as_its_outcome_revision_and_row() {
    WriterRow row =
        new WriterRow(
            new NodeId(0xabcd), new LocalEpoch(1), new LocalEpoch(2), new Incarnation(1, 2));
    String revisionAndRow =
        "0000000000000003 000000000000abcd 0001 0002 0000000000000001 0000000000000002";

    assertThat(Stream.of(new Inserted(row), new Advanced(row), new Replayed(row)))
        .map(outcome -> RegistrationResults.of(3, outcome).encode())
        .containsExactly(
            hex("03" + revisionAndRow), hex("04" + revisionAndRow), hex("05" + revisionAndRow));
  }

  @ParameterizedTest
  @ValueSource(strings = {"06", "03", "02 ffff", "02 002a", "02 0029 0000000000000001"})
  void an_unknown_code_or_a_wrong_number_of_arguments_is_malformed(String row) {
    assertThat(StoredResult.decode(hex(row), codes())).isInstanceOf(Decoded.Malformed.class);
  }

  private static Stream<RefusalCode> codes() {
    return Stream.concat(Stream.of(CoreRefusal.values()), Stream.of(TOO_LONG));
  }

  private static Bytes hex(String fields) {
    return Bytes.ofHex(fields.replace(" ", ""));
  }
}
