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
    return new Deferred(() -> mark.afterSync(index));
  }

  /// Ratis calls this when it queues the truncation, and waits once the entries are gone.
  @Override
  public CompletableFuture<Void> truncate(long index) {
    mark.beforeTruncation(index);
    return new Deferred(() -> mark.afterTruncation(index));
  }

  /// A task that runs on the one thread that waits for it. It is incomplete until then, so a Ratis
  /// that waited in any other way would stall instead of skipping the task.
  private static final class Deferred extends CompletableFuture<Void> {
    private final CheckedRunnable<IOException> task;

    Deferred(CheckedRunnable<IOException> task) {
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
