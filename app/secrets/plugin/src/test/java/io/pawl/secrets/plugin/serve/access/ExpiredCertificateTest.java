// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Output;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
@Execution(ExecutionMode.CONCURRENT)
final class ExpiredCertificateTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({"false, uses BoringSSL", "true, uses the JDK"})
  void a_member_is_not_ready_until_its_expired_ca_is_renewed(boolean selectsJdk, String logLine)
      throws IOException {
    List<String> options = List.of("-Dio.netty.handler.ssl.noOpenSsl=" + selectsJdk);
    try (TestCluster cluster =
        new TestCluster(directory, TestCluster.Kind.TLS, options, "mvstore")) {
      TestHttpClient member = cluster.member(0);
      assertThat(cluster.node(0).output()).contains(logLine);

      // A running member would keep the CA's valid certificate.
      cluster.stop(0);
      cluster.memberCa().reissue(Duration.ofDays(-1));
      cluster.start(0);
      Deadline.await(
          () -> "the member reports its CA",
          () -> member.notReadyReason().contains("The certificate of this member's CA expired"));
      assertThat(member.status().certificateExpiry().orElseThrow()).isBefore(Instant.now());

      cluster.memberCa().reissue(Duration.ofDays(1));
      member.awaitReady();
      Deadline.await(
          () -> "the warning appears", () -> listMembers(cluster).contains("expires at"));

      cluster.memberCa().reissue(Duration.ofDays(30));
      Deadline.await(() -> "the warning ends", () -> !listMembers(cluster).contains("expires"));
    }
  }

  private static String listMembers(TestCluster cluster) {
    TlsFiles operator = cluster.clientCa().issue("ops");
    Output output =
        Output.of(
            "members",
            "list",
            Output.UNTIL_DEADLINE,
            "--addr=" + cluster.member(0).url(),
            "--tls-ca=" + cluster.memberCa().file(),
            "--tls-cert=" + operator.certificate(),
            "--tls-key=" + operator.key());
    assertThat(output.code()).as(output.err()).isZero();
    return output.out();
  }
}
