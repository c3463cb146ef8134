// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.examples.arithmetic.ArithmeticStateMachine;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.jspecify.annotations.Nullable;

/** Ratis' arithmetic example, with an encrypted log and encrypted snapshots. */
final class SealedCalculator extends ArithmeticStateMachine {
  private final Map<String, Double> variables = Example.privateField(this, "variables");
  private final SimpleStateMachineStorage storage = Example.privateField(this, "storage");

  private final SealedLog log;
  private final SealedSnapshots snapshots;

  SealedCalculator(KekCipher cipher, SealedLog.Mode mode) {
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

  @Override
  public long loadSnapshot(@Nullable SingleFileSnapshotInfo snapshot) throws IOException {
    if (snapshot == null) {
      return RaftLog.INVALID_LOG_INDEX;
    }
    try (InputStream in = snapshots.read(snapshot.getFile().getPath(), snapshot.getTermIndex())) {
      readState(in);
    }
    setLastAppliedTermIndex(snapshot.getTermIndex());
    return snapshot.getIndex();
  }

  /** Uses the example's own format, so that its plaintext snapshots remain readable. */
  private void writeState(OutputStream out) throws IOException {
    try (ObjectOutputStream objects = new ObjectOutputStream(out)) {
      objects.writeObject(new HashMap<>(variables));
    }
  }

  private void readState(InputStream in) throws IOException {
    try {
      Map<?, ?> stored = (Map<?, ?>) new ObjectInputStream(in).readObject();
      variables.clear();
      stored.forEach((name, value) -> variables.put((String) name, (Double) value));
    } catch (ClassNotFoundException e) {
      throw new IOException(e);
    }
  }
}
