// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.deployment;

import static io.pawl.ports.testkit.Deadline.await;
import static io.pawl.secrets.plugin.deployment.HelmRelease.inApplication;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Comparator.comparingDouble;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import io.pawl.app.cli.Shell;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.UUID;

/** A client in the application's pod, which writes through the Service and never retries. */
final class SteadyWrites {
  /** The number of writes before and after an operation, enough to reach every member. */
  private static final int MARGIN = 25;

  private final HelmRelease release;
  private final Workstation workstation;
  private final String script;
  private final String exportToken;

  /** A line of the script's output. */
  private record Write(int number, String status, double seconds, String time, String response) {
    static Write parse(String line) {
      assertThat(line).matches("\\d+ \\d+ [\\d.]+ .*");
      List<String> fields = Splitter.on(' ').limit(5).splitToList(line);
      return new Write(
          Integer.parseInt(fields.get(0)),
          fields.get(1),
          Double.parseDouble(fields.get(2)),
          fields.get(3),
          fields.get(4));
    }

    boolean hasFailed() {
      return !status.startsWith("2");
    }
  }

  SteadyWrites(HelmRelease release) throws IOException {
    this.release = release;
    workstation = release.workstation();
    script = Resources.toString(Resources.getResource("deployment/write.sh"), UTF_8);
    release.operate(
        """
        echo 'path "secret/data/load/*" { capabilities = ["create", "read", "update"] }' | pawl policy put load
        pawl token create load --policy load --ttl 3h >token
        """);
    exportToken = "export PAWL_TOKEN=%s\n".formatted(workstation.run("cat token").strip());
  }

  /**
   * Asserts that every write during an operation succeeds, and can be read afterward. The slowest
   * write depends on the machine, so it is only printed.
   */
  void assertUndisturbedBy(String name, Runnable operation) {
    String prefix = UUID.randomUUID().toString();
    List<Write> writes = writeDuring(operation, prefix);

    Write slowest = Collections.max(writes, comparingDouble(Write::seconds));
    System.out.printf(
        "%s: the slowest of %d writes took %.2f s, at %s%n",
        name, writes.size(), slowest.seconds(), slowest.time());
    assertStored(prefix, writes);
    assertThat(writes.stream().filter(Write::hasFailed))
        .as(() -> "failed writes\n" + release.describe())
        .isEmpty();
  }

  private List<Write> writeDuring(Runnable operation, String prefix) {
    String command = inApplication(exportToken + script) + " write.sh " + prefix;
    try (Shell.Job writer = workstation.start(command)) {
      try {
        awaitMoreWrites(writer);
        operation.run();
        awaitMoreWrites(writer);
      } finally {
        workstation.run(inApplication("touch /tmp/%s.stop".formatted(prefix)));
      }
      assertThat(Deadline.join(writer.process().onExit()).exitValue()).as(writer::output).isZero();
      return writer.output().lines().map(Write::parse).toList();
    }
  }

  private static void awaitMoreWrites(Shell.Job writer) {
    long target = writer.output().lines().count() + MARGIN;
    await(writer::output, () -> writer.output().lines().count() >= target);
  }

  /** Each write stores its own number. */
  private void assertStored(String prefix, List<Write> writes) {
    String read =
        """
        curl -sS --cacert $PAWL_TLS_CA --oauth2-bearer $PAWL_TOKEN --write-out '\\n' \\
          "$PAWL_ADDR/v1/values/load/%s/[1-%d]"
        """
            .formatted(prefix, writes.size());

    List<String> stored = workstation.run(inApplication(exportToken + read)).lines().toList();

    assertThat(writes)
        .as("lost writes")
        .allMatch(write -> write.hasFailed() || stored.contains(String.valueOf(write.number())));
  }
}
