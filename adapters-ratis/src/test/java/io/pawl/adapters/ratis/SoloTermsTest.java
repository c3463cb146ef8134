// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.adapters.ratis.disk.VoteFile;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A member that is alone, and a cluster of several members, never stay in the same term.
@Execution(ExecutionMode.CONCURRENT)
final class SoloTermsTest {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(longs = {1_001, 1_099, 1_100})
  void the_only_member_leads_in_a_solo_term_whatever_its_stored_term(long stored)
      throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      stopInTerm(cluster, "n1", stored);

      cluster.start("n1");

      assertThat(leaderTerm(cluster)).isGreaterThan(stored).matches(SoloTermsTest::isSolo);
    }
  }

  @Test
  void the_first_join_ends_the_solo_term() {
    try (TestCluster cluster = TestCluster.started(directory, 2)) {
      assertThat(leaderTerm(cluster)).doesNotMatch(SoloTermsTest::isSolo);
      assertThat(cluster.halts()).isEmpty();
    }
  }

  @Test
  void an_election_among_several_members_skips_a_solo_term() throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, 2)) {
      stopInTerm(cluster, "n1", 1_000);
      stopInTerm(cluster, "n2", 1_000);

      cluster.start("n1");
      cluster.start("n2");

      assertThat(leaderTerm(cluster)).isGreaterThan(1_001);
    }
  }

  private static void stopInTerm(TestCluster cluster, String name, long term) throws IOException {
    VoteFile vote = StoredLog.of(cluster.log(name).division()).voteFile();
    cluster.stop(name);
    vote.write(RaftStorageMetadata.valueOf(term, null));
  }

  private static long leaderTerm(TestCluster cluster) {
    return cluster.log(cluster.awaitLeader()).status().last().term();
  }

  private static boolean isSolo(long term) {
    return term % 100 == 1;
  }
}
