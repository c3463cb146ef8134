// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/// Lets concurrent writes share one commit and one sync. Pawl, Ignite and etcd do that by
/// themselves. H2 and SQLCipher would otherwise be limited to one write for each sync of the disk.
final class GroupCommit implements AutoCloseable {
  private final BlockingQueue<Pending> queue = new LinkedBlockingQueue<>();
  private final Committer committer;
  private final Thread writer = new Thread(this::commitUntilClosed, "group-commit");

  interface Write {
    void apply() throws Exception;
  }

  interface Committer {
    void commit(List<Write> writes) throws Exception;
  }

  private record Pending(Write write, CompletableFuture<Void> done) {}

  GroupCommit(Committer committer) {
    this.committer = committer;
    writer.start();
  }

  /// Returns once the write has been committed.
  void submit(Write write) {
    Pending pending = new Pending(write, new CompletableFuture<>());
    queue.add(pending);
    pending.done().join();
  }

  private void commitUntilClosed() {
    try {
      while (true) {
        List<Pending> group = new ArrayList<>(List.of(queue.take()));
        queue.drainTo(group);
        commit(group);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private void commit(List<Pending> group) {
    try {
      committer.commit(group.stream().map(Pending::write).toList());
      group.forEach(pending -> pending.done().complete(null));
    } catch (Exception e) {
      group.forEach(pending -> pending.done().completeExceptionally(e));
    }
  }

  /// No write may be in progress.
  @Override
  public void close() {
    writer.interrupt();
  }
}
