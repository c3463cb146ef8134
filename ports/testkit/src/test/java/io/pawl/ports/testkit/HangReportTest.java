// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class HangReportTest {
  /** Announces itself, and then waits for input that never comes. */
  static final class Child {
    public static void main(String[] args) throws IOException {
      System.out.println();
      System.exit(System.in.read());
    }

    private Child() {}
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
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process child =
        new ProcessBuilder(
                java, "-cp", System.getProperty("java.class.path"), Child.class.getName())
            .start();
    try {
      assertThat(child.getInputStream().read()).isPositive();

      assertThat(HangReport.threads())
          .contains("the_threads_of_child_processes_are_included", "HangReportTest$Child.main");
    } finally {
      child.destroyForcibly();
    }
  }
}
