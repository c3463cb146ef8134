// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import io.pawl.core.Node;
import io.pawl.core.internal.node.RunningNode;
import io.pawl.core.internal.replica.call.Calls;
import io.pawl.domain.machine.Result;
import io.pawl.domain.registry.Register;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.registry.WriterKey;
import io.pawl.domain.registry.WriterRow;
import io.pawl.domain.registry.WriterTable;
import java.lang.reflect.Field;
import java.util.Optional;

/**
 * Opens a cluster's writer registry to a writer that is not one of its members. A registration is
 * the same command that a member proposes for itself, and takes the same path through the log.
 *
 * <p>An application has no need for this, and must not imitate it: its nodes register themselves.
 */
record ReplicatedRegistry(Calls calls) {

  /** Uses reflection, because an accessor would put an internal type into the API. */
  static ReplicatedRegistry of(Node member) {
    try {
      Field node = Node.class.getDeclaredField("node");
      node.setAccessible(true);
      return new ReplicatedRegistry(((RunningNode) node.get(member)).calls());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("Use the same version of pawl-command and pawl-core.", e);
    }
  }

  /** Proposes a registration, and waits for the cluster's decision. */
  Result register(Registration registration) {
    Register command = new Register(registration);
    return calls
        .runWithBriefRetries(Optional.empty(), (replica, proposer) -> proposer.propose(command))
        .join();
  }

  /** Reads a slot's row, as of every acknowledged registration. */
  Optional<WriterRow> read(WriterKey key) {
    return calls.query(replica -> WriterTable.get(replica.state(), key)).join();
  }
}
