// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import com.google.common.base.Stopwatch;
import io.pawl.campaign.check.Recovery;
import io.pawl.campaign.cluster.Testbed;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;

/// Works through a schedule until the time is up. A cluster that fails a check is reported and
/// abandoned, and the campaign continues with the next one. Runs in a [Sandbox].
final class Campaign {
  private final Options options;
  private final PrintStream out;
  private final Figures figures = new Figures();
  private final Stopwatch elapsed = Stopwatch.createStarted();
  private int rounds;
  private int failures;

  private Campaign(Options options, PrintStream out) {
    this.options = options;
    this.out = out;
  }

  public static void main(String[] args) throws IOException {
    Sandbox.exitWithParent();
    Options options = Options.from(System.getProperties());
    System.exit(new Campaign(options, System.out).run() ? 0 : 1);
  }

  private boolean run() throws IOException {
    Schedule schedule = new Schedule(options.seed(), options.scenario());
    // A cluster that fails to start runs no round, so failures count towards the limit as well.
    while (!isOver() && failures < options.maxRounds()) {
      Plan plan = schedule.next();
      if (plan.number() >= options.firstCluster()) {
        run(plan);
      }
    }
    out.printf("%nSeed %s ran for %s s. Failures: %s%n", options.seed(), seconds(), failures);
    out.print(figures);
    return failures == 0;
  }

  private void run(Plan plan) throws IOException {
    log(plan.toString());
    figures.add(plan);
    int roundsBefore = rounds;
    Path directory = Sandbox.DIRECTORY.resolve("cluster" + plan.number());
    try (Testbed cluster = new Testbed(directory, plan.engines(), plan.tls())) {
      try {
        runRounds(plan, new Trial(plan, cluster, figures));
      } catch (AssertionError | RuntimeException failure) {
        failures++;
        new FailureReport(options, plan, rounds - roundsBefore, cluster, failure).print(out);
      }
    }
  }

  private void runRounds(Plan plan, Trial trial) throws IOException {
    for (Round round : plan.rounds()) {
      if (isOver()) {
        break;
      }
      rounds++;
      log("  " + round);
      Recovery recovery = trial.run(round);
      log(
          "    writable after %s, ready after %s"
              .formatted(Figures.seconds(recovery.writable()), Figures.seconds(recovery.ready())));
    }
    trial.finish();
  }

  private boolean isOver() {
    return rounds >= options.maxRounds() || elapsed.elapsed().compareTo(options.duration()) >= 0;
  }

  private void log(String line) {
    out.printf("[%4d] %s%n", seconds(), line);
  }

  private long seconds() {
    return elapsed.elapsed().toSeconds();
  }
}
