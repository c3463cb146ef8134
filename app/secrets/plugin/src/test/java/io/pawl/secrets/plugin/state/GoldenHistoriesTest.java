// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import io.pawl.core.internal.replica.GoldenStates;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RecordedSchema;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.TestFeatures;
import io.pawl.secrets.features.state.model.InMemorySystem;
import io.pawl.secrets.features.state.model.RowCheck;
import io.pawl.secrets.plugin.Features;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Members of different releases apply the same log, so a release must not change what an existing
 * command does. If this test fails, do not record the file again: gate the change behind a new
 * cluster version.
 */
class GoldenHistoriesTest {
  /** No command writes these any more. */
  private static final ImmutableSet<String> OBSOLETE_TABLES =
      ImmutableSet.of("!predecessors", "!restore-fence", "!successor");

  static IntStream clusterVersions() {
    return GoldenStates.frozenVersions();
  }

  @Test
  void the_histories_and_the_reference_model_run_on_the_slices_of_this_release() {
    assertThat(slicesOf(TestFeatures.CATALOG)).isEqualTo(slicesOf(Features.CATALOG));
  }

  private static List<String> slicesOf(Catalog catalog) {
    return catalog.slices().implementing(Slice.class).stream()
        .map(slice -> slice.getClass().getName())
        .toList();
  }

  @ParameterizedTest
  @MethodSource("clusterVersions")
  void every_recorded_history_leads_to_the_recorded_state(int version) throws IOException {
    Set<String> unreached = replay(version);

    // While a new version is in development, the catalog is ahead of the histories.
    if (version == ClusterVersion.SUPPORTED.value()) {
      assertThat(unreached).containsExactlyInAnyOrderElementsOf(OBSOLETE_TABLES);
    }
  }

  /** Returns the opcodes that are never accepted, and the tables that never have a row. */
  private static Set<String> replay(int version) throws IOException {
    List<String> lines;
    try (InputStream in =
        new GZIPInputStream(Files.newInputStream(GoldenHistories.file(version)))) {
      lines = new String(in.readAllBytes(), UTF_8).lines().toList();
    }
    assertThat(lines).last().asString().startsWith("end ");

    Catalog catalog = GoldenApplication.CATALOG;
    Set<Integer> opcodes = new HashSet<>();
    for (Slice slice : catalog.slices().implementing(Slice.class)) {
      opcodes.addAll(RecordedSchema.of(slice, catalog.slices()).opcodes());
    }
    List<TableSpec> tables = new ArrayList<>(catalog.slices().tables());
    InMemorySystem system = new InMemorySystem(catalog);
    for (int i = 0; i < lines.size(); i++) {
      List<String> words = Splitter.on(' ').splitToList(lines.get(i));
      switch (words.get(0)) {
        case "start" -> system = new InMemorySystem(catalog);
        case "version" -> system.setVersion(new ClusterVersion(Integer.parseInt(words.get(1))));
        case "entry" -> {
          List<Proposal> entry = decode(Bytes.ofHex(words.get(1)), catalog);
          opcodes.removeAll(acceptedOpcodes(entry, system.apply(entry)));
          State state = catalog.state(system.rows());
          tables.removeIf(table -> hasRow(state, table));
        }
        case "restore" ->
            system.restoreFromBackup(
                (KeyChange.Bootstrap)
                    catalog.decodeCommand(Bytes.ofHex(words.get(2))).orElseThrow(),
                Boolean.parseBoolean(words.get(1)));
        default -> {
          new RowCheck(catalog).verify(system.rows());
          assertThat(GoldenHistories.fingerprint(system.rows()))
              .as("line %s", i + 1)
              .isEqualTo(words.get(1));
        }
      }
    }
    return Stream.concat(
            opcodes.stream().map("opcode %02x"::formatted), tables.stream().map(TableSpec::name))
        .collect(toSet());
  }

  private static List<Integer> acceptedOpcodes(List<Proposal> entry, List<Result> results) {
    return IntStream.range(0, entry.size())
        .filter(i -> !(results.get(i) instanceof Result.Refused))
        .mapToObj(i -> Byte.toUnsignedInt(entry.get(i).command().encode().toArray()[0]))
        .toList();
  }

  private static boolean hasRow(State state, TableSpec table) {
    return !state.page(table.prefix(), table.prefix(), 1, (key, row) -> key).items().isEmpty();
  }

  private static List<Proposal> decode(Bytes entry, Catalog catalog) {
    List<Proposal> proposals = catalog.decodeEntry(entry).orElseThrow();
    assertThat(Proposal.encode(proposals)).as("encoded again").isEqualTo(entry);
    return proposals;
  }
}
