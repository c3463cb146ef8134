// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Pawl;
import io.pawl.app.cli.Shell;
import io.pawl.core.harness.Jvm;
import io.pawl.core.internal.node.monitor.NodeObserver;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** What {@code pawl dev} prints. */
@Tag("faults")
final class DevCommandTest {
  private static final String BANNER = "The development node is ready.";

  @TempDir Path home;

  /** Without its compilers and its class data archive, the JVM is as slow as on a busy machine. */
  @Test
  void a_slow_start_is_not_reported_as_a_problem() {
    assertThat(firstOutput("-Xint", "-Xshare:off", "-Djava.io.tmpdir=" + home))
        .contains(BANNER)
        .doesNotContain("not ready");
  }

  @Test
  void an_unusable_temporary_directory_is_named() {
    Path missing = home.resolve("missing");

    assertThat(firstOutput("-Djava.io.tmpdir=" + missing))
        .contains("DIRECTORY_UNWRITABLE", "temporary directory " + missing);
  }

  @Test
  void a_problem_after_the_start_is_reported() throws IOException {
    try (Shell.Job dev = start(WarningOnEndOfInput.class, "-Djava.io.tmpdir=" + home)) {
      Deadline.await(dev::output, () -> dev.output().contains(BANNER));
      dev.process().getOutputStream().close();
      Deadline.await(dev::output, () -> !dev.process().isAlive());

      assertThat(dev.output()).contains("A late problem.");
    }
  }

  /** Runs Pawl until standard input ends, and then logs a warning as the observer would. */
  static final class WarningOnEndOfInput {
    private WarningOnEndOfInput() {}

    public static void main(String[] args) throws IOException {
      new Thread(() -> Pawl.main(args)).start();
      System.in.transferTo(OutputStream.nullOutputStream());
      LoggerFactory.getLogger(NodeObserver.class).warn("A late problem.");
      System.exit(0);
    }
  }

  private Shell.Job start(Class<?> main, String... jvmOptions) {
    String pawl = String.join("' '", Jvm.command(main, List.of(jvmOptions)));
    return new Shell(home).start("exec '%s' dev --port 0".formatted(pawl));
  }

  /** Returns what the command has printed by the time that it is ready or exits. */
  private String firstOutput(String... jvmOptions) {
    try (Shell.Job dev = start(Pawl.class, jvmOptions)) {
      Deadline.await(dev::output, () -> dev.output().contains(BANNER) || !dev.process().isAlive());
      return dev.output();
    }
  }
}
