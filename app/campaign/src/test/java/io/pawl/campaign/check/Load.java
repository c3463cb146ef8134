// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.check;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.harness.Background;
import io.pawl.core.harness.MemberClient;
import io.pawl.ports.testkit.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/// Runs one client for each workload and member, until it is closed.
public final class Load implements AutoCloseable {
  /// Short enough that new reads keep reaching a paused member, which might serve them stale.
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /// Leaves most of the CPU to the members.
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final List<CompletableFuture<Void>> clients = new ArrayList<>();
  private final AtomicInteger steps = new AtomicInteger();
  private volatile boolean closed;

  public Load(List<Workload> workloads, List<MemberClient> members) {
    for (Workload workload : workloads) {
      for (MemberClient member : members) {
        clients.add(Background.run("client", () -> run(workload, member.withTimeout(TIMEOUT))));
      }
    }
  }

  private void run(Workload workload, MemberClient member) {
    while (!closed) {
      workload.step(member);
      steps.incrementAndGet();
      Uninterruptibles.sleepUninterruptibly(PAUSE);
    }
  }

  /// Waits until the clients have been at work for a moment, so that a fault has writes to lose.
  public void awaitWarmUp() {
    Deadline.await(
        () -> "the clients have started",
        () -> steps.get() >= 2 * clients.size() || clients.stream().anyMatch(Future::isDone));
  }

  /// Stops the clients, and throws if one of them has failed.
  @Override
  public void close() {
    closed = true;
    CompletableFuture.allOf(clients.toArray(CompletableFuture<?>[]::new)).join();
  }
}
