// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.groups.state;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandHeader;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Refusal;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.secrets.server.state.Revocation;
import io.pawl.secrets.server.state.Rules;
import java.util.List;
import java.util.Optional;

/**
 * A change to the groups. It applies to existing tokens, and to their requests in flight.
 *
 * <pre>
 * command   opcode u8 = 18 | version u8 = 2 | change
 * change    put 1     count u8 | groups
 *           delete 2  id_len u16 | id
 *           unalias 3 alias_id_len u16 | alias_id
 * </pre>
 */
public sealed interface GroupChange extends Command {
  int OPCODE = 0x18;

  /** Creates or replaces groups in order, all or none. Moving an alias changes two. */
  record Put(List<Group> groups) implements GroupChange {
    public Put {
      groups = List.copyOf(groups);
    }

    @Override
    public StoredResult decide(CommandTransaction tx) {
      for (Group group : groups) {
        GroupTable.remove(tx, group.id());
        if (GroupTable.collides(tx, group)) {
          return Refusal.of(GroupRefusal.NAME_IN_USE);
        }
        GroupTable.add(tx, group);
      }
      if (GroupTable.bytes(tx) > GroupTable.MAX_BYTES) {
        return Refusal.of(GroupRefusal.GROUPS_FULL, GroupTable.MAX_BYTES);
      }
      Rules.changed(tx);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE).u8(1).u8(groups.size());
      groups.forEach(group -> group.writeTo(out));
    }
  }

  /** Removes a group with its alias, if it exists. */
  record Delete(String id) implements GroupChange, Revocation {
    @Override
    public StoredResult decide(CommandTransaction tx) {
      GroupTable.remove(tx, id);
      Rules.changed(tx);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE).u8(2).string(id);
    }

    @Override
    public boolean revokesSomethingIn(State state) {
      return GroupTable.get(state, GroupTable.Selector.ID, id).isPresent();
    }
  }

  /** Removes an alias from its group, if it exists. */
  record DeleteAlias(String aliasId) implements GroupChange, Revocation {
    @Override
    public StoredResult decide(CommandTransaction tx) {
      ownerIn(tx).ifPresent(group -> GroupTable.removeAlias(tx, group));
      Rules.changed(tx);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE).u8(3).string(aliasId);
    }

    @Override
    public boolean revokesSomethingIn(State state) {
      return ownerIn(state).isPresent();
    }

    private Optional<Group> ownerIn(State state) {
      return GroupTable.get(state, GroupTable.Selector.ALIAS_ID, aliasId);
    }
  }

  static GroupChange read(ByteReader in) {
    CommandHeader.requireCurrentFormat(in);
    int kind = in.u8("kind");
    return switch (kind) {
      case 1 -> new Put(in.list(in.u8("count"), Group::read));
      case 2 -> new Delete(in.string("id"));
      case 3 -> new DeleteAlias(in.string("alias_id"));
      default -> throw CoreError.ENTRY_MALFORMED.fault("Unknown group change %s.", kind);
    };
  }
}
