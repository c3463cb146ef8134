// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
final class ExpiredCertificateTest {
  @TempDir Path directory;

  @Test
  void a_member_is_not_ready_until_its_expired_ca_is_renewed() throws IOException {
    try (TestCluster cluster = new TestCluster(directory, TestCluster.Kind.AUDITED, "mvstore")) {
      TestHttpClient member = cluster.member(0);

      cluster.memberCa().reissue(Duration.ofDays(-1));
      Deadline.await(
          () -> "the member reports its CA",
          () -> member.notReadyReason().contains("The certificate of this member's CA expired"));
      assertThat(member.status().certificateExpiry().orElseThrow()).isBefore(Instant.now());

      cluster.memberCa().reissue(Duration.ofDays(1));
      member.awaitReady();
    }
  }
}
