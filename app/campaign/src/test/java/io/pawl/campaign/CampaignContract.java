// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.condition.OS.LINUX;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the fault campaign on an application. docs/design/testing.md describes its options. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class CampaignContract {
  private final Application application;

  protected CampaignContract(Application application) {
    this.application = application;
  }

  /**
   * The options of each run that applies to the application. By default, there is one run, with the
   * system properties alone.
   */
  Stream<List<String>> runs() {
    return Splitter.on(';')
        .splitToStream(System.getProperty(Options.PREFIX + "runs", ""))
        .map(Splitter.on(' ').omitEmptyStrings()::splitToList)
        .filter(this::applies);
  }

  private boolean applies(List<String> options) {
    Properties properties = new Properties(System.getProperties());
    for (String option : options) {
      List<String> parts = Splitter.on('=').limit(2).splitToList(option);
      properties.setProperty(Options.PREFIX + parts.get(0), parts.get(1));
    }
    return Options.from(application, properties).scenario().applies();
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("runs")
  @Tag("campaign")
  @EnabledOnOs(value = LINUX, disabledReason = "Needs namespaces and loop devices")
  protected void clusters_lose_nothing_and_recover_from_every_fault_without_an_operator(
      List<String> options) throws IOException {
    assertThat(Sandbox.run(application, /* overlay= */ List.of(), options, System.out))
        .as("The exit code of the campaign, whose output has the details")
        .isZero();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  protected void six_clusters_cover_every_size_transition_and_fault(long seed) {
    Scenario scenario = Scenario.parse(application, "");
    List<Plan> plans = Stream.generate(new Schedule(seed, scenario)::next).limit(6).toList();
    List<Round> rounds = plans.stream().flatMap(plan -> plan.rounds().stream()).toList();

    assertThat(plans).map(plan -> plan.engines().size()).contains(1, 3, 5);
    assertThat(plans).flatMap(Plan::engines).contains("rocksdb", "mvstore");
    assertThat(rounds).map(Round::transition).hasSameElementsAs(expectedTransitions());
    assertThat(rounds).flatMap(Round::faults).map(Round.Fault::kind).contains(FaultKind.values());
  }

  /** Returns the transitions that an unrestricted schedule must contain. */
  protected abstract Set<TransitionKind> expectedTransitions();
}
