// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.pawl.core.internal.replica.Patch;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Plants bugs in the retries of a commit, which [PendingRunTest] must catch.
@Tag("faults")
final class PendingRunControlsTest {
  static Stream<Arguments> bugs() {
    Patch anyCluster = Patch.of("PendingRun", "cluster.equals(target)", "true");
    Patch newIds =
        Patch.of("PendingRun", "sealed == null || ", "true || ")
            .and(
                Patch.of("PendingRun", "seal(id,", "seal(new RequestId(0, 0, System.nanoTime()),"));
    return Stream.of(
        argumentSet(
            "a retry after a rotation has a new request id", newIds, "seals_the_same_run_again"),
        argumentSet("a retry after a refusal has a new request id", newIds, "has_no_second_effect"),
        argumentSet(
            "a retry does not look for an earlier result",
            Patch.of(
                "call/Call",
                "StateMachine.earlierResult(replica.state(), id)",
                "java.util.Optional.<Result>empty()"),
            "is_found_without_a_sealer"),
        argumentSet(
            "a refused run is proposed in another cluster",
            anyCluster,
            "runs_again_in_the_new_cluster"),
        argumentSet(
            "a run in doubt is proposed in another cluster",
            anyCluster,
            "is_neither_proposed_nor_run_again"));
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void the_test_fails(Patch bug, String test, @TempDir Path directory) throws Exception {
    bug.assertCaught(Tests.class, test, directory);
  }

  private static final class Tests implements Supplier<Stream<Runnable>> {
    @Override
    public Stream<Runnable> get() {
      return Stream.of(
          new PendingRunTest()::a_member_that_has_missed_a_rotation_seals_the_same_run_again,
          new PendingRunTest()
              ::a_refused_commit_that_an_eavesdropper_sends_again_has_no_second_effect,
          new PendingRunTest()::the_result_of_an_earlier_attempt_is_found_without_a_sealer,
          new PendingRunTest()
              ::a_run_that_was_refused_before_a_recovery_runs_again_in_the_new_cluster,
          new PendingRunTest()
              ::a_run_that_was_in_doubt_before_a_recovery_is_neither_proposed_nor_run_again);
    }
  }
}
