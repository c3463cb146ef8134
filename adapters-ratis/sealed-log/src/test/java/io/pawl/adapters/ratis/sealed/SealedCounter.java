// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.examples.counter.server.CounterStateMachine;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;

/** Ratis' counter example, with an encrypted log and encrypted snapshots. */
final class SealedCounter extends CounterStateMachine {
  private final AtomicInteger counter = Example.privateField(this, "counter");
  private final SimpleStateMachineStorage storage = Example.privateField(this, "storage");

  private final SealedLog log;
  private final SealedSnapshots snapshots;

  SealedCounter(KekCipher cipher, SealedLog.Mode mode) {
    log = SealedLog.of(this, cipher, mode);
    snapshots = new SealedSnapshots(this, cipher, mode);
  }

  @Override
  public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
    return log.sealing(super.startTransaction(request));
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    return super.applyTransaction(log.opened(transaction));
  }

  @Override
  public long takeSnapshot() {
    TermIndex position = getLastAppliedTermIndex();
    Path file = storage.getSnapshotFile(position.getTerm(), position.getIndex()).toPath();
    try {
      snapshots.write(file, position, this::writeState);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Example.publish(storage, file, position);
  }

  /** Uses the example's own format, so that its plaintext snapshots remain readable. */
  private void writeState(OutputStream out) throws IOException {
    try (ObjectOutputStream objects = new ObjectOutputStream(out)) {
      objects.writeInt(counter.get());
    }
  }

  @Override
  public void reinitialize() throws IOException {
    SingleFileSnapshotInfo snapshot = storage.loadLatestSnapshot();
    if (snapshot != null) {
      try (InputStream in = snapshots.read(snapshot.getFile().getPath(), snapshot.getTermIndex())) {
        counter.set(new ObjectInputStream(in).readInt());
      }
      setLastAppliedTermIndex(snapshot.getTermIndex());
    }
  }
}
