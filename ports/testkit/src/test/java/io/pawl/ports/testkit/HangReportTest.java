// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class HangReportTest {
  /// Announces itself, and then waits for input that never comes.
  static final class Child {
    public static void main(String[] args) throws IOException {
      System.out.println();
      System.exit(System.in.read());
    }

    private Child() {}
  }

  /// Reports on itself, with far more threads than a pipe has room for.
  static final class Crowded {
    public static void main(String[] arguments) {
      for (int i = 0; i < 2000; i++) {
        Thread.ofPlatform().daemon().name("crowd-" + i).start(LockSupport::park);
      }
      System.exit(HangReport.threads().contains("crowd-1999") ? 0 : 1);
    }

    private Crowded() {}
  }

  private static Process start(Class<?> main) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    return new ProcessBuilder(java, "-cp", System.getProperty("java.class.path"), main.getName())
        .start();
  }

  @Test
  @Tag("faults")
  void a_long_report_does_not_freeze_the_jvm_that_requests_it() throws IOException {
    Process crowded = start(Crowded.class);
    try {
      assertThat(Deadline.join(crowded.onExit()).exitValue()).isZero();
    } finally {
      crowded.destroyForcibly();
    }
  }

  @Test
  void a_member_that_cannot_be_queried_does_not_hide_the_others() {
    Path broken = Path.of("n1");
    Path healthy = Path.of("n2");
    HangReport.watch(broken, () -> Integer.parseInt("no status"));
    HangReport.watch(healthy, () -> "follower");

    assertThat(HangReport.members()).containsSubsequence("n1: ", "no status", "n2: follower");

    HangReport.forget(broken);
    HangReport.forget(healthy);
    assertThat(HangReport.members()).isEmpty();
  }

  @Test
  @Tag("faults")
  void the_threads_of_child_processes_are_included() throws IOException {
    Process child = start(Child.class);
    try {
      assertThat(child.getInputStream().read()).isPositive();

      assertThat(HangReport.threads())
          .contains("the_threads_of_child_processes_are_included", "HangReportTest$Child.main");
    } finally {
      child.destroyForcibly();
    }
  }
}
