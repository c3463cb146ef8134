// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Output;
import io.pawl.app.harness.PawlJvm;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.secrets.plugin.harness.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code pawl} as a process, because the environment selects the system's trust store. */
@Tag("faults")
final class TrustStoreTest {
  @Test
  void the_system_trust_store_applies_only_without_tls_ca(@TempDir Path directory)
      throws IOException {
    try (TestCluster cluster = new TestCluster(directory, TestCluster.Kind.AUDITED, "mvstore")) {
      Path members = cluster.memberCa().file();
      Path other = new TestCa(directory, "other").file();
      cluster.member(0).put("app/db", "s3cret");

      assertThat(get(cluster, members)).isEqualTo("s3cret");
      assertThat(get(cluster, other)).contains("not signed by a trusted CA");
      assertThat(get(cluster, members, "--tls-ca=" + other)).contains("not signed by a trusted CA");
    }
  }

  private static String get(TestCluster cluster, Path systemStore, String... options)
      throws IOException {
    List<String> command = new ArrayList<>(PawlJvm.pawl());
    command.addAll(
        List.of(
            "get", "secret/app/db", "--addr=" + cluster.member(0).url(), Output.UNTIL_DEADLINE));
    command.addAll(List.of(options));
    ProcessBuilder pawl = new ProcessBuilder(command).redirectErrorStream(true);
    pawl.environment().put("SSL_CERT_FILE", systemStore.toString());
    pawl.environment().put("PAWL_TOKEN", cluster.member(0).createToken("app").token());
    return new String(pawl.start().getInputStream().readAllBytes(), UTF_8);
  }
}
