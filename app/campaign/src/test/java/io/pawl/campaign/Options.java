// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import java.time.Duration;
import java.util.Properties;
import java.util.function.BinaryOperator;

/// What to run. The campaign starts no round after either limit has been reached.
///
/// @param firstCluster the number of the cluster to start at, for a replay
record Options(long seed, Scenario scenario, int firstCluster, Duration duration, int maxRounds) {
  /// The prefix of the system properties that hold the options.
  static final String PREFIX = "pawl.";

  static Options from(Properties properties) {
    BinaryOperator<String> option = (name, absent) -> properties.getProperty(PREFIX + name, absent);
    boolean hasRounds = properties.containsKey(PREFIX + "rounds");
    return new Options(
        Long.parseLong(option.apply("seed", "1")),
        Scenario.parse(option.apply("scenario", "")),
        Integer.parseInt(option.apply("cluster", "1")),
        Duration.ofMinutes(Long.parseLong(option.apply("minutes", hasRounds ? "1440" : "5"))),
        Integer.parseInt(option.apply("rounds", Integer.toString(Integer.MAX_VALUE))));
  }

  /// Returns the command that repeats the first rounds of one cluster.
  String replayCommand(Plan plan, int rounds) {
    return "mvn verify -Pcampaign -Dpawl.seed=%s -Dpawl.scenario=%s -Dpawl.cluster=%s -Dpawl.rounds=%s"
        .formatted(seed, scenario, plan.number(), rounds);
  }
}
