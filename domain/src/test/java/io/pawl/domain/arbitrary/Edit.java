// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.arbitrary;

import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.wire.ByteWriter;
import java.util.function.Consumer;

/// A command that gives a test a transaction. It cannot be replicated.
public record Edit(ClusterVersion since, Consumer<CommandTransaction> changes) implements Command {
  public Edit(Consumer<CommandTransaction> changes) {
    this(ClusterVersion.OLDEST_OPENABLE, changes);
  }

  @Override
  public StoredResult decide(CommandTransaction tx) {
    changes.accept(tx);
    return tx.done();
  }

  @Override
  public void writeTo(ByteWriter out) {
    throw new UnsupportedOperationException("A function has no encoding.");
  }
}
