// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.transcript;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import com.google.common.io.MoreFiles;
import io.pawl.domain.arbitrary.Formats;
import io.pawl.domain.commit.SealedCommand;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Opcode;
import io.pawl.domain.machine.RefusalCode;
import io.pawl.domain.machine.WriteLimits;
import io.pawl.domain.transcript.GoldenHistory.Step;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Members of different releases apply the same log, so a release must not change what an existing
/// command does. If a replay fails, do not record its file again: gate the change behind a new
/// cluster version. If a command, a table or a refusal is not covered, add a history to
/// [GoldenHistoriesRecorderTest].
class GoldenHistoriesTest {
  /// The histories have these, but no row holds their codes, because a retry can succeed.
  private static final ImmutableSet<RefusalCode> NEVER_STORED =
      ImmutableSet.of(RefusalCode.KEK_CHANGED, RefusalCode.KEY_ALREADY_ROTATED);

  /// These need thousands of keys or megabytes of rows.
  private static final ImmutableSet<RefusalCode> TOO_LARGE_TO_RECORD =
      ImmutableSet.of(
          RefusalCode.KEY_RING_FULL, RefusalCode.ROW_TOO_LARGE, RefusalCode.CHANGES_TOO_LARGE);

  @ParameterizedTest
  @MethodSource("io.pawl.domain.transcript.GoldenHistory#transcripts")
  void each_entry_has_the_recorded_results_and_leads_to_the_recorded_state(Transcript transcript) {
    transcript.check(new GoldenHistory()::run);
  }

  /// The state machine never sees a sealed command, whose encoding `SealedCommandTest` fixes.
  @Test
  void every_command_is_accepted() throws Exception {
    List<Command> accepted =
        GoldenHistory.allSteps().stream().flatMap(step -> step.accepted().stream()).toList();

    assertThat(accepted.stream().map(Formats::opcodeOf).distinct())
        .containsExactlyInAnyOrderElementsOf(
            Sets.difference(Formats.opcodes(), Set.of("%02x".formatted(Opcode.SEALED.code()))));
    assertThat(accepted.stream().map(command -> command.getClass().getName()).distinct())
        .containsExactlyInAnyOrderElementsOf(commandClasses());
  }

  @Test
  void every_table_is_written() {
    assertThat(rows().map(row -> Formats.tableOf(row.getKey())).distinct())
        .containsExactlyInAnyOrderElementsOf(Formats.tables());
  }

  @Test
  void every_refusal_is_stored() {
    Set<Bytes> kindsAndCodes =
        rows()
            .filter(row -> row.getKey().startsWith(Bytes.utf8("!result|")))
            .map(row -> row.getValue().prefix(3))
            .collect(toSet());

    assertThat(RefusalCode.values())
        .filteredOn(refusal -> !kindsAndCodes.contains(kindAndCodeOf(refusal)))
        .containsExactlyInAnyOrderElementsOf(Sets.union(NEVER_STORED, TOO_LARGE_TO_RECORD));
  }

  /// A limit decides which commands are refused, and its refusal stores it.
  @Test
  void the_limits_that_are_too_large_to_record_keep_their_values_and_codes() {
    assertThat(KeyRing.MAX_KEYS).isEqualTo(4096);
    assertThat(WriteLimits.MAX_ROW_BYTES).isEqualTo(17_000_000);
    assertThat(WriteLimits.MAX_CHANGES).isEqualTo(400_000);
    assertThat(WriteLimits.MAX_TOTAL_BYTES).isEqualTo(120 << 20);
    assertThat(WriteLimits.sizeOf(Bytes.EMPTY, Optional.empty())).isEqualTo(128);
    assertThat(TOO_LARGE_TO_RECORD).map(Formats::codeOf).containsExactly(46, 137, 138);
  }

  private static Bytes kindAndCodeOf(RefusalCode refusal) {
    return new ByteWriter().u8(2).u16(Formats.codeOf(refusal)).toBytes();
  }

  private static Stream<Map.Entry<Bytes, Bytes>> rows() {
    return GoldenHistory.allSteps().stream()
        .map(Step::after)
        .flatMap(rows -> rows.entrySet().stream());
  }

  /// The names of the production classes that implement [Command].
  private static List<String> commandClasses() throws Exception {
    Path root = Path.of("target", "classes");
    List<String> commands = new ArrayList<>();
    for (Path file : MoreFiles.fileTraverser().breadthFirst(root)) {
      String path = Joiner.on('.').join(root.relativize(file));
      if (path.endsWith(".class")) {
        String name = path.substring(0, path.length() - ".class".length());
        Class<?> type = Class.forName(name, false, Command.class.getClassLoader());
        if (Command.class.isAssignableFrom(type)
            && !type.isInterface()
            && type != SealedCommand.class) {
          commands.add(name);
        }
      }
    }
    return commands;
  }
}
