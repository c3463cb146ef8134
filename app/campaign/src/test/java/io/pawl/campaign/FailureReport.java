// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import com.google.common.base.Splitter;
import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.campaign.check.DataFiles;
import io.pawl.campaign.cluster.Machine;
import io.pawl.campaign.cluster.Testbed;
import io.pawl.core.harness.Attempt;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/// Describes a cluster that has failed a check, and is still running.
///
/// @param rounds the number of rounds that were started
record FailureReport(Options options, Plan plan, int rounds, Testbed cluster, Throwable failure) {
  private static final int LOG_LINES = 40;
  private static final int STACK_FRAMES = 12;
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Pattern RELEVANT_FRAME =
      Pattern.compile("io\\.pawl|org\\.apache\\.ratis\\.(?!thirdparty)");

  /// Prints the report, and saves the members' complete logs and thread dumps.
  void print(PrintStream out) throws IOException {
    Path saved =
        Path.of("target/campaign/seed-%s-cluster-%s".formatted(options.seed(), plan.number()));
    Files.createDirectories(saved);
    out.printf("%nFAILED: %s%n", Throwables.getStackTraceAsString(failure));
    out.println(plan);
    plan.rounds().subList(0, rounds).forEach(round -> out.println("  " + round));
    for (Machine member : cluster.members()) {
      printState(member, out);
      printLogAndThreads(member, out);
      Files.copy(member.output(), saved.resolve(member + ".log"), REPLACE_EXISTING);
    }
    out.printf("%nThe complete logs are in %s. To replay:%n", saved.toAbsolutePath());
    out.printf("  %s%n%n", options.replayCommand(plan, Math.max(1, rounds)));
  }

  private static void printState(Machine member, PrintStream out) {
    out.printf("%n== State of %s%n", member);
    for (String target : List.of("/readyz", "/v1/status")) {
      Attempt response = member.http().withTimeout(TIMEOUT).attemptAsync("GET", target, "").join();
      out.println(target + ": " + response);
    }
    for (Path file : DataFiles.list(member.data())) {
      if (!file.toString().contains("/store-")) {
        out.printf("%10d %s%n", file.toFile().length(), member.data().relativize(file));
      }
    }
  }

  private static void printLogAndThreads(Machine member, PrintStream out) throws IOException {
    Path log = member.output();
    List<String> lines = Files.readAllLines(log, ISO_8859_1);
    out.printf("== Log of %s%n", member);
    lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size()).forEach(out::println);

    out.printf("== Threads of %s%n", member);
    int logged = (int) Files.size(log);
    member.service().signal("CONT");
    member.service().signal("QUIT");
    // A JVM that is dead or stuck writes no dump, so there is no condition to wait for.
    Uninterruptibles.sleepUninterruptibly(Duration.ofSeconds(2));
    Splitter.on("\n\n")
        .splitToStream(Files.readString(log, ISO_8859_1).substring(logged))
        .filter(thread -> RELEVANT_FRAME.matcher(thread).find())
        .forEach(thread -> thread.lines().limit(2 + STACK_FRAMES).forEach(out::println));
  }
}
