// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.campaign.check.Workload;
import io.pawl.campaign.cluster.Operator;
import io.pawl.secrets.plugin.harness.DiskImage;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Each workload passes on a healthy node, and fails once that node's disk has been rolled back.
 * {@code SecretStoreControlsTest} covers the violations that take a bug.
 */
@Execution(ExecutionMode.CONCURRENT)
final class ChecksTest {
  private final TestNode node;
  private final TestHttpClient member;
  private final Operator operator;

  ChecksTest(@TempDir Path directory) {
    node = new TestNode(directory);
    node.engine = "mvstore";
    member = node.start().http();
    operator = new Operator(() -> List.of(member));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void lost_writes_tokens_and_keys_are_reported() throws IOException {
    Workload counter = new Linearizability(operator);
    Workload nonces = new UniqueNonces(operator);
    operator.run("PUT", OneSwitch.MARKER, "discarded");
    DiskImage image = DiskImage.of(node);
    operator.run("PUT", OneSwitch.MARKER, OneSwitch.RESTORED);
    operator.run("POST", UniqueNonces.KEY + "/rotate", "");
    exercise(counter);
    exercise(nonces);
    Workload writes = exercise(new AcknowledgedWrites());
    Workload undoable = exercise(new UndoableWrites(node.kek));
    Workload tokens = exercise(new LiveTokens());
    Workload readers = exercise(new OneSwitch());

    image.rollBack();

    assertViolated(counter, "stale: 1 was observed");
    assertViolated(nonces, "Decrypting");
    assertViolated(writes, "has lost");
    assertViolated(undoable, "a restore has lost");
    assertViolated(tokens, "Live tokens");
    assertViolated(readers, "The state of");
    assertThatThrownBy(() -> readers.step(member)).hasMessageContaining("serves the old state");
  }

  @Test
  void a_revived_token_and_a_repeated_nonce_are_reported() throws IOException {
    Workload nonces = new UniqueNonces(operator);
    Workload tokens = new LiveTokens();
    while (tokens.operations() < LiveTokens.MAX_LIVE) {
      tokens.step(member);
    }
    DiskImage image = DiskImage.of(node);
    exercise(tokens);
    exercise(nonces);

    image.rollBack();
    step(nonces);

    assertViolated(tokens, "Revoked tokens");
    assertViolated(nonces, "more than once");
  }

  @CanIgnoreReturnValue
  private Workload exercise(Workload workload) {
    step(workload);
    workload.verify(List.of(member));
    return workload;
  }

  private void step(Workload workload) {
    long before = workload.operations();
    workload.step(member);
    assertThat(workload.operations()).isGreaterThan(before);
  }

  private void assertViolated(Workload workload, String message) {
    assertThatThrownBy(() -> workload.verify(List.of(member)))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(message);
  }
}
