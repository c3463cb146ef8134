// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.recovery;

import static io.pawl.secrets.plugin.harness.TestCluster.SECRET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.app.cli.Output;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestCluster.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Every data directory of a cluster has been copied. The copy of n3 is stale, and the others have
 * an acknowledged write that is in their logs but not in their stores.
 */
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class MovedDataTest {
  private static final String RECOVER = "/v1/cluster?from=data";

  @TempDir Path directory;
  private TestCluster cluster;
  private String token;

  @BeforeEach
  void copyAllDataDirectories() throws IOException {
    cluster = new TestCluster(directory, Kind.IN_PROCESS, "rocksdb", "mvstore", "rocksdb");
    cluster.awaitMembers(0, 1, 2);
    cluster.stop(2);
    try (PawlClient pawl = cluster.client(0)) {
      token = pawl.access().createToken("admin", true, Optional.empty()).token();
      pawl.put("secret/late", SECRET);
    }
    for (int i = 0; i < 3; i++) {
      // Copying a running node leaves out what its store has not flushed.
      TestDirectories.copy(cluster.node(i).data, directory.resolve("copy" + i));
      cluster.node(i).data = directory.resolve("copy" + i);
    }
    cluster.stopAll();
  }

  @AfterEach
  void close() throws IOException {
    cluster.close();
  }

  @Test
  void recovery_is_refused_until_it_loses_nothing_and_then_the_other_copies_join() {
    cluster.start(2);
    assertThat(cluster.member(2).send("POST", RECOVER, "").body())
        .contains("RECOVERY_UNSAFE", "later writes: n1, n2");
    cluster.start(0);
    cluster.start(1);
    assertThat(cluster.member(2).members())
        .extracting(MemberApi.MemberReport::role)
        .containsOnly(Optional.of("copied"));
    assertThat(
            cluster
                .member(2)
                .send("GET", "/v1/members", "", "Authorization", "Bearer " + token)
                .statusCode())
        .isEqualTo(200);
    assertThat(cluster.member(2).send("POST", RECOVER, "").body())
        .contains("RECOVERY_UNSAFE", "has a newer one");

    assertThat(cluster.member(1).send("POST", RECOVER, "").statusCode()).isEqualTo(200);

    assertThat(cluster.member(0).send("POST", RECOVER, "").body())
        .as("a second recovery")
        .containsAnyOf("ALREADY_RECOVERED", "RECOVERY_REFUSED");
    cluster.awaitMembers(0, 1, 2);
    assertThat(
            cluster
                .member(2)
                .send("GET", "/v1/values/late", "", "Authorization", "Bearer " + token)
                .body())
        .isEqualTo(SECRET);
  }

  @Test
  void a_forced_recovery_names_a_newer_copy_and_warns_when_it_succeeds_there() {
    cluster.start(0);
    cluster.start(2);
    assertThat(force(2).err()).as("the warning needs no success").contains("including revocations");
    String address = cluster.node(0).httpAddress().toString();

    assertThat(Output.of("recover", "--addr", cluster.member(2).url()).out())
        .contains("n1 has the newest log", address);
    assertThat(force(2).err()).contains("RECOVERY_UNSAFE", "Recover on n1 instead, at " + address);

    Output forced = force(0);
    assertThat(forced.out()).contains("may have been lost");
    assertThat(forced.err()).contains("Revoked access may be back");
    assertThat(cluster.member(0).get("/v1/values/late").body()).isEqualTo(SECRET);
    assertThat(cluster.member(2).members())
        .extracting(MemberApi.MemberReport::role)
        .contains(Optional.of("fenced"));
  }

  @Test
  void the_members_that_a_forced_recovery_has_fenced_do_not_start_a_second_one() {
    for (int i = 0; i < 3; i++) {
      cluster.start(i);
    }

    assertThat(force(1).code()).isZero();

    assertThat(cluster.member(0).send("POST", RECOVER, "").body())
        .contains("n2 has already recovered");
    assertThat(force(0).err()).contains("ALREADY_RECOVERED");
    cluster.node(1).stop();
    assertThat(cluster.member(0).send("POST", RECOVER, "").body())
        .contains("n2 has started a recovery too");
  }

  private Output force(int member) {
    return Output.of("recover", "--force", "--addr", cluster.member(member).url());
  }

  @Test
  void after_a_forced_recovery_from_a_stale_copy_the_newer_copies_keep_their_data() {
    cluster.start(2);
    try (PawlClient stale = cluster.member(2).pawlClient();
        PawlClient newer = cluster.member(0).pawlClient()) {
      assertThatThrownBy(stale.cluster()::recover).hasMessageContaining("RECOVERY_UNSAFE");
      assertThat(force(2).out()).contains("n3 is the first member");
      String forced = stale.keys().cluster();
      assertThat(stale.get("secret/late")).isEmpty();

      cluster.start(0);
      cluster.member(0).awaitNotReady("n3 runs the successor");
      assertThatThrownBy(newer.cluster()::forceRecovery).hasMessageContaining("ALREADY_RECOVERED");

      cluster.stop(2);
      assertThat(newer.cluster().forceRecovery().cluster()).isNotEqualTo(forced);

      assertThat(newer.get("secret/late").orElseThrow().text()).isEqualTo(SECRET);
    }
  }
}
