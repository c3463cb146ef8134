// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.secrets.features.state.model.InMemorySystem;
import io.pawl.secrets.features.state.model.ModelRun;
import io.pawl.secrets.features.state.model.SystemUnderTest;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.zip.GZIPOutputStream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.state.ActionChain;
import net.jqwik.api.statistics.StatisticsReport;
import net.jqwik.api.statistics.StatisticsReport.StatisticsReportMode;

/** Records the {@link GoldenHistories} of a new cluster version. Never overwrites a file. */
@Tag("golden")
class GoldenHistoriesRecorderTest {
  private static final StringBuilder LINES = new StringBuilder();

  @Property(tries = 60, seed = "1")
  @StatisticsReport(StatisticsReportMode.OFF)
  void record(@ForAll("chains") ActionChain<ModelRun<Recorder>> chain) {
    ModelRun.check(chain);
  }

  @Example
  void record_what_the_model_leaves_out() {
    play(FeatureScript::new);
    play(MergeScript::new);
    play(CoreScript::new);
    play(KekScript::new);
  }

  private static void play(Function<SystemUnderTest, Script> script) {
    try (Recorder recorder = new Recorder()) {
      script.apply(recorder).play();
    }
  }

  @Provide
  Arbitrary<ActionChain<ModelRun<Recorder>>> chains() {
    return ModelRun.chains(Recorder::new);
  }

  @AfterContainer
  static void write() throws IOException {
    Path file = GoldenHistories.file(ClusterVersion.SUPPORTED.value());
    try (OutputStream out =
        new GZIPOutputStream(Files.newOutputStream(file, StandardOpenOption.CREATE_NEW))) {
      out.write(LINES.toString().getBytes(UTF_8));
    }
  }

  static final class Recorder implements SystemUnderTest {
    private final SystemUnderTest system = new InMemorySystem(GoldenApplication.CATALOG);
    private final List<String> steps = new ArrayList<>(List.of("start"));

    @Override
    public List<Result> apply(List<Proposal> entry) {
      steps.add("entry " + Proposal.encode(entry).toHex());
      return system.apply(entry);
    }

    @Override
    public ClusterId restoreFromBackup(KeyChange.Bootstrap keys, boolean keepTokens) {
      steps.add("restore %s %s".formatted(keepTokens, keys.encode().toHex()));
      return system.restoreFromBackup(keys, keepTokens);
    }

    @Override
    public OrderedBytes rows() {
      return system.rows();
    }

    @Override
    public void close() {
      steps.add("end " + GoldenHistories.fingerprint(rows()));
      steps.forEach(step -> LINES.append(step).append('\n'));
    }
  }
}
