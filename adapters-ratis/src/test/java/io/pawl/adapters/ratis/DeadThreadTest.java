// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.Daemon;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// A member halts if it has lost a thread that it needs, and only then.
@Execution(ExecutionMode.CONCURRENT)
final class DeadThreadTest {
  private final TestCluster cluster;
  private final RaftServer.Division division;

  DeadThreadTest(@TempDir Path directory) {
    cluster = TestCluster.startedWithUniqueIds(directory, 1);
    cluster.append(1);
    division = cluster.log("n1").division();
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void only_an_error_on_one_of_ratis_own_threads_halts_the_member() {
    OutOfMemoryError error = new OutOfMemoryError("Java heap space");

    run(new Thread(division.getThreadGroup(), throwing(new StackOverflowError("Injected."))));
    run(daemon(throwing(new IllegalStateException("Injected."))));
    run(daemon(throwing(error)));

    Fault fault = awaitHalt();
    assertThat(fault).hasCause(error).hasMessageContaining("Java heap space");
    assertThat(fault.sentinel()).isEqualTo(CoreError.OUT_OF_MEMORY);
  }

  /// The thread throws an exception if it is interrupted during its term.
  @Test
  void an_exception_that_ends_the_event_thread_of_the_leader_halts_the_member() {
    threadNamed("-LeaderStateImpl").interrupt();

    assertThat(awaitHalt()).hasMessageContaining("LeaderStateImpl has died");
  }

  @Test
  void the_end_of_the_thread_that_writes_the_log_halts_the_member() {
    threadNamed("-SegmentedRaftLogWorker").interrupt();

    assertThat(awaitHalt()).hasMessageContaining("thread that writes the log has died");
  }

  /// An append holds the log's lock while it waits for room in the writer's queue.
  @Test
  void an_append_does_not_wait_for_a_writer_that_has_died() {
    threadNamed("-SegmentedRaftLogWorker").interrupt();
    awaitHalt();
    RaftLog log = division.getRaftLog();
    TermIndex last = log.getLastEntryTermIndex();
    List<LogEntryProto> entries =
        LongStream.rangeClosed(1, 2L * RaftServerConfigKeys.Log.QUEUE_ELEMENT_LIMIT_DEFAULT)
            .mapToObj(n ->
                LogProtoUtils.toLogEntryProto(
                    /* commitIndex= */ 0, last.getTerm(), last.getIndex() + n))
            .toList();

    List<CompletableFuture<Long>> writes =
        Deadline.join(
            CompletableFuture.supplyAsync(
                () -> log.append(entries), Thread.ofPlatform().daemon()::start));

    assertThat(writes).hasSameSizeAs(entries).noneMatch(CompletableFuture::isDone);
  }

  private Thread threadNamed(String suffix) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals(division.getMemberId() + suffix))
        .findAny()
        .orElseThrow();
  }

  private Thread daemon(Runnable task) {
    return Daemon.newBuilder()
        .setName("daemon")
        .setThreadGroup(division.getThreadGroup())
        .setRunnable(task)
        .build();
  }

  private static Runnable throwing(Throwable failure) {
    return () -> Throwables.throwIfUnchecked(failure);
  }

  private static void run(Thread thread) {
    thread.start();
    Uninterruptibles.joinUninterruptibly(thread);
  }

  private Fault awaitHalt() {
    await(() -> !cluster.halts().isEmpty());
    return cluster.halts().remove();
  }
}
