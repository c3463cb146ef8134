// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.condition.OS.LINUX;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs the fault campaign. docs/design/testing.md describes its options.
final class CampaignTest {
  /// The options of each run. By default, there is one run, with the system properties alone.
  static Stream<List<String>> runs() {
    return Splitter.on(';')
        .splitToStream(System.getProperty(Options.PREFIX + "runs", ""))
        .map(Splitter.on(' ').omitEmptyStrings()::splitToList);
  }

  @ParameterizedTest
  @MethodSource("runs")
  @Tag("campaign")
  @EnabledOnOs(value = LINUX, disabledReason = "Needs namespaces and loop devices")
  void clusters_lose_nothing_and_recover_from_every_fault_without_an_operator(List<String> options)
      throws IOException {
    assertThat(Sandbox.run(/* overlay= */ List.of(), options, System.out))
        .as("The exit code of the campaign, whose output has the details")
        .isZero();
  }
}
