// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.TimeoutExecutor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Schedules one of Ratis' timeouts in a process whose wall clock stands still.
@Tag("faults")
final class WallClockTest {

  @Test
  @Justifies("WallClockPatch")
  void a_timeout_waits_for_the_wall_clock() throws IOException {
    assertThat(runProbe(Duration.ofSeconds(1))).contains("expired: false");
  }

  @Test
  void the_timeouts_of_a_member_ignore_the_wall_clock(@TempDir Path directory) throws IOException {
    assertThat(runProbe(Deadline.TIMEOUT, directory.toString())).contains("expired: true");
  }

  private static String runProbe(Duration wait, String... memberDirectory) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> command =
        new ArrayList<>(List.of("faketime", "-m", "-f", "2030-01-01 00:00:00", java));
    command.addAll(List.of("-XX:TieredStopAtLevel=1", Probe.class.getName(), wait.toString()));
    command.addAll(List.of(memberDirectory));
    ProcessBuilder probe = new ProcessBuilder(command).redirectErrorStream(true);
    probe.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    probe.environment().put("FAKETIME_DONT_FAKE_MONOTONIC", "1");
    probe.environment().put("FAKETIME_FORCE_MONOTONIC_FIX", "0");
    return new String(probe.start().getInputStream().readAllBytes(), UTF_8);
  }

  /// Starts a member if it is given a directory, and prints whether a short timeout expires.
  static final class Probe {
    private Probe() {}

    public static void main(String[] arguments) throws InterruptedException {
      if (arguments.length > 1) {
        TestCluster.started(Path.of(arguments[1]), 1).close();
      }
      CountDownLatch expired = new CountDownLatch(1);
      TimeoutExecutor.getInstance()
          .onTimeout(TimeDuration.ONE_MILLISECOND, expired::countDown, failure -> {});
      long millis = Duration.parse(arguments[0]).toMillis();
      System.out.println("expired: " + expired.await(millis, TimeUnit.MILLISECONDS));
      System.exit(0);
    }
  }
}
