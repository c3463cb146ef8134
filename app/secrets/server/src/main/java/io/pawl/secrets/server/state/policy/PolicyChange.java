// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.policy;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandHeader;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Priority;
import io.pawl.domain.machine.Refusal;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.secrets.server.state.AccessRefusal;
import io.pawl.secrets.server.state.RestoreSurvivor;
import io.pawl.secrets.server.state.Revocation;
import io.pawl.secrets.server.state.Rules;

/**
 * A change to the policies. Only operators can change a principal's own policy, as {@code pawl
 * deny} does.
 *
 * <pre>
 * 0a put      version u8 = 2 | policy, see {@link PolicyCodec}
 * 0b delete   version u8 = 2 | name_len u16 | name
 * </pre>
 */
public sealed interface PolicyChange extends Command {

  /** Creates or replaces a policy, for every token and certificate that names it. */
  record Put(Policy policy) implements PolicyChange, RestoreSurvivor {
    public static final int OPCODE = 0x0a;

    @Override
    public StoredResult decide(CommandTransaction tx) {
      long before = PolicyTable.bytes(tx);
      PolicyTable.put(tx, policy);
      // A suspension is exempt from the limit: it must always work, and only operators can do it.
      if (PolicyTable.bytes(tx) > Math.max(before, PolicyTable.MAX_BYTES)
          && !policy.suspendsOwner()) {
        return Refusal.of(AccessRefusal.POLICIES_FULL, PolicyTable.MAX_BYTES);
      }
      Rules.changed(tx);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      PolicyCodec.write(CommandHeader.write(out, OPCODE), policy);
    }

    @Override
    public boolean survivesRestore() {
      return policy.suspendsOwner();
    }

    @Override
    public Priority priority() {
      return policy.name().isOwnedByPrincipal() ? Priority.ESSENTIAL : Priority.ROUTINE;
    }
  }

  /** Removes a policy, if it exists. */
  record Delete(PolicyName name) implements PolicyChange, Revocation {
    public static final int OPCODE = 0x0b;

    public Delete {
      checkArgument(
          !name.equals(PolicyName.ROOT) && !name.equals(PolicyName.DEFAULT),
          "The %s policy cannot be deleted.",
          name);
    }

    @Override
    public StoredResult decide(CommandTransaction tx) {
      PolicyTable.remove(tx, name);
      Rules.changed(tx);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE).string(name.value());
    }

    @Override
    public Priority priority() {
      return name.isOwnedByPrincipal() ? Priority.ESSENTIAL : Priority.REVOCATION;
    }

    @Override
    public boolean revokesSomethingIn(State state) {
      return PolicyTable.get(state, name).isPresent();
    }
  }
}
