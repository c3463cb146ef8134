// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.client.PawlClient;
import io.pawl.app.harness.Jvm;
import io.pawl.app.harness.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The JVM converts arguments and environment variables with the encoding of its locale. */
@Tag("faults")
final class LocaleTest {
  @Test
  void a_secret_is_refused_rather_than_altered_by_the_locale(@TempDir Path directory)
      throws IOException {
    try (TestCluster cluster = new TestCluster(directory, TestCluster.Kind.IN_PROCESS, "mvstore");
        PawlClient client = cluster.client(0)) {
      String put = "put secret/db \"PW=$(printf 'zo\\303\\253')\"";
      String exec = "exec --env-fields secret/db -- printenv PW";

      assertThat(run(cluster, "C", put)).contains("LC_ALL=C.UTF-8").doesNotContain("zo");
      assertThat(client.get("secret/db")).isEmpty();

      assertThat(run(cluster, "C.UTF-8", put)).startsWith("stored");
      assertThat(run(cluster, "C.UTF-8", exec)).isEqualTo("zoë\n");
      assertThat(run(cluster, "C", exec)).contains("PW", "LC_ALL=C.UTF-8").doesNotContain("zo");
    }
  }

  /** A shell expands the arguments, so that they do not depend on this JVM's locale. */
  private static String run(TestCluster cluster, String locale, String arguments)
      throws IOException {
    String withTimeout = arguments.replaceFirst(" ", " " + Output.UNTIL_DEADLINE + " ");
    List<String> command = new ArrayList<>(List.of("sh", "-c", "\"$@\" " + withTimeout, "sh"));
    command.addAll(Jvm.pawl());
    ProcessBuilder pawl = new ProcessBuilder(command).redirectErrorStream(true);
    pawl.environment().put("LC_ALL", locale);
    pawl.environment().put("PAWL_ADDR", cluster.member(0).url());
    return new String(pawl.start().getInputStream().readAllBytes(), UTF_8);
  }
}
