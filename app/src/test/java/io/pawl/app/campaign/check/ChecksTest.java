// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.campaign.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import io.pawl.app.campaign.cluster.Operator;
import io.pawl.app.harness.GoldenFiles;
import io.pawl.app.harness.TestCluster;
import io.pawl.app.harness.TestHttpClient;
import io.pawl.app.harness.TestNode;
import io.pawl.app.replica.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Each check passes on a healthy node, and fails once a test has broken its property. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ChecksTest {
  private TestNode node;
  private TestHttpClient member;
  private Operator operator;

  @BeforeAll
  void start(@TempDir Path directory) {
    node = new TestNode(directory);
    node.engine = "mvstore";
    node.start();
    member = node.http();
    operator = new Operator(() -> List.of(member));
  }

  @AfterAll
  void stop() {
    node.close();
  }

  @Test
  void a_counter_that_goes_back_is_not_linearizable() {
    Workload counter = exercise(new Linearizability(operator));

    operator.run("PUT", Linearizability.COUNTER, "0");

    assertViolated(counter, "stale: 1 was observed");
  }

  @Test
  void an_acknowledged_write_must_be_stored_once_with_its_content() {
    Workload writes = exercise(new AcknowledgedWrites());
    String value = "/v1/values/" + AcknowledgedWrites.PREFIX + 0;

    operator.run("PUT", value, member.attempt("GET", value, "").body());
    assertViolated(writes, "more than once");

    operator.run("DELETE", value + "?history=true", "");
    assertViolated(writes, "has lost");

    operator.run("PUT", value, "something else");
    assertViolated(writes, "The content of");
  }

  @Test
  void a_live_token_must_work() {
    LiveTokens tokens = exercise(new LiveTokens());

    operator.run("DELETE", "/v1/tokens/" + tokens.live.element().id(), "");

    assertViolated(tokens, "Live tokens");
  }

  @Test
  void a_revoked_token_must_not_work() {
    LiveTokens tokens = exercise(new LiveTokens());

    tokens.revoked.add(tokens.live.remove());

    assertViolated(tokens, "Revoked tokens");
  }

  @Test
  void a_ciphertext_must_decrypt_and_its_nonce_must_be_unique() {
    UniqueNonces nonces = exercise(new UniqueNonces(operator));
    String encrypted =
        operator.run("POST", "/v1/nonces/encrypt/key", "{\"plaintext\":\"\"}").body();

    nonces.record(encrypted);
    assertViolated(nonces, "Decrypting");

    nonces.record(encrypted);
    assertViolated(nonces, "more than once");
  }

  @Test
  void a_partial_snapshot_is_a_leftover(@TempDir Path copy) throws IOException {
    TestDirectories.copy(GoldenFiles.of(1).data(), copy);
    assertThat(DataFiles.leftovers(copy)).isEmpty();

    Path partial = Path.of("n1-5d6ec3fc/log/d891b490/tmp/snapshot-1/snapshot.2_7");
    MoreFiles.createParentDirectories(copy.resolve(partial));
    Files.createFile(copy.resolve(partial));

    assertThat(DataFiles.leftovers(copy)).containsExactly(partial);
  }

  @Test
  void a_file_must_not_contain_a_value(@TempDir Path directory) throws IOException {
    Files.writeString(directory.resolve("output"), "Storing " + TestCluster.SECRET + 1);

    assertThatThrownBy(() -> DataFiles.assertNoPlaintext(directory)).hasMessageContaining("output");
  }

  private <W extends Workload> W exercise(W workload) {
    workload.step(member);
    assertThat(workload.operations()).isPositive();
    workload.verify(List.of(member));
    return workload;
  }

  private void assertViolated(Workload workload, String message) {
    assertThatThrownBy(() -> workload.verify(List.of(member)))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(message);
  }
}
