// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.arbitrary;

import static java.util.stream.Collectors.toCollection;

import io.pawl.domain.dispatch.Commands;
import io.pawl.domain.dispatch.StateTable;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.RefusalCode;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Lists the opcodes and the tables of the state machine, so that a test can check that it covers
/// all of them. Both lists come from the production code, and therefore grow with it.
public final class Formats {
  private Formats() {}

  /// Every opcode that the decoder knows, as two hexadecimal digits.
  public static SortedSet<String> opcodes() {
    return IntStream.range(0, 256)
        .mapToObj("%02x"::formatted)
        .filter(opcode -> !isUnknown(opcode))
        .collect(toCollection(TreeSet::new));
  }

  private static boolean isUnknown(String opcode) {
    Decoded<Command> decoded = Commands.decode(Bytes.ofHex(opcode));
    return decoded instanceof Decoded.Malformed<Command> malformed
        && malformed.sentinel() == CoreError.ENTRY_OPCODE_UNKNOWN;
  }

  public static String opcodeOf(Command command) {
    return command.encode().prefix(1).toHex();
  }

  /// The prefix of every table.
  public static SortedSet<String> tables() {
    return Stream.of(StateTable.values())
        .map(table -> table.prefix().decodeUtf8().orElseThrow())
        .collect(toCollection(TreeSet::new));
  }

  /// Returns the prefix of the table that a row belongs to.
  public static String tableOf(Bytes key) {
    return StateTable.of(key).prefix().decodeUtf8().orElseThrow();
  }

  /// Decodes a row as the offline tools do.
  public static Object decodeRow(Bytes key, Bytes row) {
    return StateTable.of(key).decode(key, row);
  }

  /// The number under which a refusal is stored.
  public static int codeOf(RefusalCode refusal) {
    return refusal.code();
  }
}
