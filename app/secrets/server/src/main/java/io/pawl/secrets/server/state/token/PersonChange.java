// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.token;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandHeader;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Priority;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.policy.Principal;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * The leader's upkeep of the {@link PersonTable}. A login needs no such command, because storing
 * its token records the person.
 *
 * <pre>
 * command   opcode u8 = 1c | version u8 = 2 | change
 * change    adopt 1   people, each: principal | record_len u32 | record
 *           evict 2   principals
 * </pre>
 */
public sealed interface PersonChange extends Command {
  int OPCODE = 0x1c;

  /**
   * Records people who signed in before cluster version 4. It ignores the table's limit, because
   * that of their tokens bounds them.
   *
   * @param people empty once none are left, which ends the adoption
   */
  record Adopt(List<PersonRecord> people) implements PersonChange {
    private static final int BATCH_BYTES = 256 << 10;

    public Adopt {
      people = List.copyOf(people);
    }

    /** The next batch, or empty if the adoption is over or has nothing to do. Scans the store. */
    public static Optional<Adopt> next(State state) {
      if (state.get(PersonTable.ADOPTED).isPresent()
          || TokenTable.principals(state, Principal.ASSIGNED).findFirst().isEmpty()) {
        return Optional.empty();
      }
      List<PersonRecord> batch = new ArrayList<>();
      Iterator<PersonRecord> waiting = PersonTable.awaitingAdoption(state).values().iterator();
      int bytes = 0;
      while (bytes < BATCH_BYTES && waiting.hasNext()) {
        PersonRecord person = waiting.next();
        batch.add(person);
        bytes += person.principal().length() + person.encode().length();
      }
      return Optional.of(new Adopt(batch));
    }

    @Override
    public StoredResult decide(CommandTransaction tx) {
      for (PersonRecord person : people) {
        if (PersonTable.isNewerThanStored(tx, person)) {
          PersonTable.put(tx, person);
        }
      }
      if (people.isEmpty()) {
        tx.put(PersonTable.ADOPTED, Bytes.EMPTY);
      }
      return tx.done();
    }

    /** The sweeps of tokens wait for it, so it must be admitted whenever they are. */
    @Override
    public Priority priority() {
      return Priority.SWEEP;
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE).u8(1);
      people.forEach(person -> out.string(person.principal()).blob(person.encode()));
    }
  }

  /** Forgets those of the people who are no operators, and have no token, grant or denial. */
  record Evict(List<String> principals) implements PersonChange {
    public static final int MAX_PEOPLE = 500;

    public Evict {
      principals = List.copyOf(principals);
      checkArgument(
          principals.size() <= MAX_PEOPLE, "An eviction covers at most %s people.", MAX_PEOPLE);
    }

    @Override
    public StoredResult decide(CommandTransaction tx) {
      for (String principal : principals) {
        if (PersonTable.get(tx, principal)
            .filter(person -> PersonTable.isEvictable(tx, person))
            .isPresent()) {
          PersonTable.remove(tx, principal);
        }
      }
      return tx.done();
    }

    @Override
    public Priority priority() {
      return Priority.SWEEP;
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE).u8(2);
      principals.forEach(out::string);
    }
  }

  static PersonChange read(ByteReader in) {
    int kind = CommandHeader.requireCurrentFormat(in).u8("kind");
    return switch (kind) {
      case 1 ->
          new Adopt(
              in.listToEnd(
                  each -> PersonRecord.decode(each.string("principal"), each.blob("record"))));
      case 2 -> new Evict(in.listToEnd(each -> each.string("principal")));
      default -> throw CoreError.ENTRY_MALFORMED.fault("Unknown person change %s.", kind);
    };
  }
}
