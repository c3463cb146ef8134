// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.adapters.ratis.TestCluster.proposal;
import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Stopwatch;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// What the log does with sealed commands, beyond [RatisLogContractTest].
@Execution(ExecutionMode.CONCURRENT)
final class SealedCommandsTest {
  /// Longer than a leader may lack the active key.
  private static final Duration BEYOND_STEP_DOWN_TIMEOUT = Duration.ofSeconds(6);

  @TempDir Path directory;

  @Test
  void admission_control_sees_the_opened_command() {
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      Result full = new Result.Refused(StoreError.DISK_SPACE_LOW, "");
      cluster.setAdmission("n1", seen -> Optional.of(full).filter(any -> seen.equals(proposal(1))));

      Result result = cluster.log("n1").propose(cluster.cipher("n1").seal(proposal(1))).join();

      assertThat(result).isEqualTo(full);
    }
  }

  @Test
  void a_batch_whose_key_is_rotated_while_it_is_queued_is_refused_whole() {
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      RatisLog log = cluster.log("n1");
      FakeCipher cipher = cluster.cipher("n1");
      long term = log.status().term();
      cluster.applier("n1").block();
      log.propose(proposal(1));
      List<CompletableFuture<Result>> queued =
          List.of(log.propose(proposal(2)), log.propose(cipher.seal(proposal(3))));

      cipher.rotate();
      cluster.applier("n1").resume();

      queued.forEach(result -> assertRefused(result, LogError.NO_LEADER));
      assertThat(log.propose(cipher.seal(proposal(4))).join()).isEqualTo(new Result.Done(4));
      assertThat(cluster.applier("n1").proposals()).containsExactly(1L, 4L);
      assertThat(log.status().term()).isEqualTo(term);
    }
  }

  /// Ratis accepts no more writes once all of its permits for pending ones have leaked.
  @Test
  void batches_that_are_refused_for_their_key_leak_no_permit() {
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      RatisLog log = cluster.log("n1");
      FakeCipher cipher = cluster.cipher("n1");
      // Admission control runs after the cipher has admitted a command, and before it is appended.
      cluster.setAdmission(
          "n1",
          any -> {
            cipher.rotate();
            return Optional.empty();
          });

      for (int i = 0; i < RaftServerConfigKeys.Write.ELEMENT_LIMIT_DEFAULT; i++) {
        assertRefused(log.propose(cipher.seal(proposal(1))), LogError.NO_LEADER);
      }

      assertThat(log.propose(proposal(2)).join()).isEqualTo(new Result.Done(2));
    }
  }

  @Test
  @Tag("long")
  void writes_resume_if_only_the_leader_lacks_the_active_key() {
    try (TestCluster cluster = TestCluster.started(directory, 3)) {
      List<String> followers = cluster.awaitFollowers();
      cluster.cipher(cluster.awaitLeader()).rotateWithoutUnwrapping();
      followers.forEach(name -> cluster.cipher(name).rotate());
      String writer = followers.get(0);
      Proposal sealed = cluster.cipher(writer).seal(proposal(1));

      await(() -> cluster.log(writer).propose(sealed).join() instanceof Result.Done);
    }
  }

  @Test
  @Tag("long")
  void a_leader_stays_if_it_lacks_two_keys_briefly_and_refuses_an_old_key_in_between() {
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      RatisLog log = cluster.log("n1");
      FakeCipher cipher = cluster.cipher("n1");
      long term = log.status().term();
      Proposal underOldKey = cipher.seal(proposal(1));

      lackTheActiveKeyBriefly(log, cipher);
      Stopwatch refusing = Stopwatch.createStarted();
      await(() -> {
        assertRefused(log.propose(underOldKey), CoreError.KEY_REPLACED);
        return refusing.elapsed().compareTo(BEYOND_STEP_DOWN_TIMEOUT) > 0;
      });
      lackTheActiveKeyBriefly(log, cipher);

      cluster.append(2);
      assertThat(log.status().term()).isEqualTo(term);
    }
  }

  private static void lackTheActiveKeyBriefly(RatisLog log, FakeCipher cipher) {
    cipher.rotateWithoutUnwrapping();
    assertRefused(log.propose(cipher.seal(proposal(1))), CoreError.KEY_REPLACED);
    cipher.rotate();
  }

  @Test
  void an_offline_replay_opens_the_commands() {
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      FakeCipher cipher = cluster.cipher("n1");
      Deadline.join(cluster.log("n1").propose(cipher.seal(proposal(1))));
      cluster.stop("n1");
      MemoryApplier rebuilt = new MemoryApplier();

      cluster.files("n1").replay(rebuilt, rebuilt, cipher);

      assertThat(rebuilt.proposals()).containsExactly(1L);
    }
  }

  @Test
  void a_committed_command_that_does_not_open_halts_the_member() {
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      FakeCipher cipher = cluster.cipher("n1");
      cipher.admitsAnything = true;
      Proposal moved = new Proposal(proposal(2).id(), cipher.seal(proposal(1)).command());

      Result result = cluster.log("n1").propose(moved).join();

      assertThat(result).isInstanceOf(Result.Unknown.class);
      await(() -> !cluster.halts().isEmpty());
      assertThat(cluster.halts()).map(Fault::sentinel).containsExactly(CoreError.INTEGRITY);
      assertThat(cluster.applier("n1").proposals()).isEmpty();
    }
  }

  private static void assertRefused(CompletableFuture<Result> result, Sentinel reason) {
    assertThat(Deadline.join(result))
        .isInstanceOfSatisfying(
            Result.Refused.class, refused -> assertThat(refused.sentinel()).isEqualTo(reason));
  }
}
