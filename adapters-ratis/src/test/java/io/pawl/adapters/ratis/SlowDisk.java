// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/// Simulates a slow disk. Ratis waits for the state machine's `flush` on every log sync, which lets
/// a test stall the sync.
final class SlowDisk extends BaseStateMachine {
  /// The position of the only snapshot that this state machine can install.
  static final TermIndex SNAPSHOT = TermIndex.valueOf(1, 10);

  private final BlockingQueue<CompletableFuture<@Nullable Void>> pendingSyncs =
      new LinkedBlockingQueue<>();
  private volatile boolean stalled;
  private volatile CompletableFuture<Boolean> load = CompletableFuture.completedFuture(true);

  void stall() {
    stalled = true;
  }

  /// Stalls the loading of a snapshot until [#release].
  void stallLoad() {
    load = new CompletableFuture<>();
  }

  /// Waits for the next sync and lets it finish.
  void finishOneSync() throws InterruptedException {
    nextSync().complete(null);
  }

  /// Waits for the next sync and leaves it stalled.
  void awaitSync() throws InterruptedException {
    pendingSyncs.add(nextSync());
  }

  private CompletableFuture<@Nullable Void> nextSync() throws InterruptedException {
    return Deadline.take(pendingSyncs, "sync of the log");
  }

  void release() {
    stalled = false;
    load.complete(true);
    finishAllSyncs();
  }

  private void finishAllSyncs() {
    List<CompletableFuture<@Nullable Void>> finished = new ArrayList<>();
    pendingSyncs.drainTo(finished);
    finished.forEach(sync -> sync.complete(null));
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage)
      throws IOException {
    super.initialize(server, group, storage);
    getLifeCycle().startAndTransition(() -> {});
  }

  @Override
  public void pause() {
    getLifeCycle().transition(LifeCycle.State.PAUSING);
    getLifeCycle().transition(LifeCycle.State.PAUSED);
  }

  @Override
  public void reinitialize() {
    load.join();
    getLifeCycle().startAndTransition(() -> setLastAppliedTermIndex(SNAPSHOT));
  }

  /// Returns the installed snapshot, or null if there is none.
  @Override
  public @Nullable SnapshotInfo getLatestSnapshot() {
    return SNAPSHOT.equals(getLastAppliedTermIndex())
        ? new FileListSnapshotInfo(List.of(), SNAPSHOT)
        : null;
  }

  @Override
  public StateMachine.DataApi data() {
    return new StateMachine.DataApi() {
      @Override
      public CompletableFuture<@Nullable Void> flush(long index) {
        CompletableFuture<@Nullable Void> sync = new CompletableFuture<>();
        pendingSyncs.add(sync);
        if (!stalled) {
          finishAllSyncs();
        }
        return sync;
      }
    };
  }
}
