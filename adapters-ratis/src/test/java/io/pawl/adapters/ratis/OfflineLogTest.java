// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.ports.log.LogSummary;
import io.pawl.ports.log.RaftMember;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OfflineLogTest {
  @TempDir Path directory;

  @Test
  void the_summary_has_both_halves_of_a_joint_configuration() throws IOException {
    OfflineLog log = new OfflineLog(directory, TestCluster.CLUSTER);
    log.create();
    StoredLog.of(new OfflineLog(directory, TestCluster.CLUSTER))
        .configuration()
        .write(RaftRequests.jointConfiguration().getEntries(0));

    LogSummary summary = log.summarize();

    assertThat(summary.members()).map(RaftMember::node).containsExactlyInAnyOrder("n1", "n2", "n3");
    assertThat(summary.oldMembers()).map(RaftMember::node).containsExactlyInAnyOrder("n1", "n3");
  }
}
