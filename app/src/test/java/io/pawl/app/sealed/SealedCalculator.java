// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.sealed;

import io.pawl.adapters.ratis.sealed.SealedLog;
import io.pawl.app.vault.LogVault;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.examples.arithmetic.ArithmeticStateMachine;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.statemachine.TransactionContext;

/** Ratis' arithmetic example, with an encrypted log. */
public class SealedCalculator extends ArithmeticStateMachine {
  private final SealedLog log;

  public SealedCalculator(LogVault vault, SealedLog.Mode mode) {
    log = SealedLog.of(this, vault, mode);
  }

  @Override
  public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
    return log.sealing(super.startTransaction(request));
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    return super.applyTransaction(log.opened(transaction));
  }
}
