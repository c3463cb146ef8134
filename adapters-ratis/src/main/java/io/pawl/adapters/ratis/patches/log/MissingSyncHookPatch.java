// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.log;

import io.pawl.adapters.ratis.disk.SyncMarkWriter;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.function.CheckedRunnable;

/// Tells the [SyncMarkWriter] when the log has been synced or truncated. Ratis has no callback at
/// those points. It only calls the state machine's data API beforehand, and waits for the returned
/// future afterwards, so this patch uses that wait as the callback.
public final class MissingSyncHookPatch implements StateMachine.DataApi {
  private final SyncMarkWriter mark;

  public MissingSyncHookPatch(SyncMarkWriter mark) {
    this.mark = mark;
  }

  /// Ratis waits for the result after the sync, and before it acknowledges the entries.
  @Override
  public CompletableFuture<Void> flush(long index) {
    return new RunOnGet(() -> mark.afterSync(index));
  }

  /// Ratis calls this when it queues the truncation, and waits once the entries are gone.
  @Override
  public CompletableFuture<Void> truncate(long index) {
    mark.beforeTruncation(index);
    return new RunOnGet(() -> mark.afterTruncation(index));
  }

  /// A future that runs its task when [#get()] is called, which only one thread may do. If a later
  /// release of Ratis waited in another way, it would stall, rather than silently skip the task.
  private static final class RunOnGet extends CompletableFuture<Void> {
    private final CheckedRunnable<IOException> task;

    RunOnGet(CheckedRunnable<IOException> task) {
      this.task = task;
    }

    @Override
    public Void get() throws InterruptedException, ExecutionException {
      if (!isDone()) {
        try {
          task.run();
          complete(null);
        } catch (IOException e) {
          completeExceptionally(e);
        }
      }
      return super.get();
    }
  }
}
