// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.rotation;

import static io.pawl.domain.arbitrary.KeyFixtures.RAFT;
import static io.pawl.domain.arbitrary.KeyFixtures.STORAGE;
import static io.pawl.domain.arbitrary.KeyFixtures.bootstrap;
import static io.pawl.domain.arbitrary.KeyFixtures.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.arbitrary.DomainArbitraries;
import io.pawl.domain.arbitrary.InMemoryMachine;
import io.pawl.domain.dispatch.Commands;
import io.pawl.domain.dispatch.StateTable;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Opcode;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.domains.Domain;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Domain(DomainArbitraries.class)
class CommandCodecTest {

  @Example
  void every_opcode_has_its_own_code() {
    assertThat(Stream.of(Opcode.values()).map(Opcode::code)).doesNotHaveDuplicates();
  }

  @Property
  void a_command_round_trips(@ForAll @Size(5) List<Command> commands) {
    assertThat(commands)
        .map(command -> Commands.decode(command.encode()).orElseThrow())
        .isEqualTo(commands);
  }

  /// If two encodings meant the same, a decoder would be ignoring bytes.
  @Property
  void a_corrupt_command_is_rejected_or_round_trips(
      @ForAll Command command, @ForAll @IntRange(min = 1, max = 255) int mask) {
    Bytes original = command.encode();
    for (int i = 0; i < original.length(); i++) {
      byte[] corrupt = original.toArray();
      corrupt[i] ^= (byte) mask;
      if (Commands.decode(Bytes.copyOf(corrupt)) instanceof Decoded.Value<Command> decoded) {
        assertThat(decoded.value().encode().toArray()).isEqualTo(corrupt);
      }
    }
  }

  @Property
  void every_row_belongs_to_a_table_that_decodes_it(@ForAll @Size(10) List<Command> commands) {
    InMemoryMachine machine = new InMemoryMachine();
    machine.execute(bootstrap(STORAGE, RAFT));
    commands.forEach(machine::execute);

    assertThat(machine.rows())
        .allSatisfy((key, row) -> assertThat(StateTable.of(key).decode(key, row)).isNotNull());
  }

  @ParameterizedTest
  @CsvSource({
    "03 02 00000000 0000000000000001 0001 00000000000000010000000000000002, ENTRY_MALFORMED",
    "03 02 00000001 0000000000000000 0001 00000000000000010000000000000002, ENTRY_MALFORMED",
    "03 01, ENTRY_VERSION_UNKNOWN",
    "09 01, ENTRY_VERSION_UNKNOWN",
    "27 02 0200 00000007, ENVELOPE_MALFORMED"
  })
  void an_invalid_command_is_reported_with_its_own_sentinel(String hex, CoreError expected) {
    assertThatThrownBy(Commands.decode(Bytes.ofHex(hex.replace(" ", "")))::orElseThrow)
        .hasMessageStartingWith(expected.name());
  }
}
