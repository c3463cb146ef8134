// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.state;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.machine.BoundEnvelope;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandHeader;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Priority;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.mount.ValueSettings;
import java.util.List;

/**
 * Changes values atomically. An undo must be the only change, because it copies an envelope and
 * could otherwise multiply the size of a commit.
 *
 * @param at the serving member's clock, in Unix milliseconds
 * @param defaults the settings of the values' mount. The proposal's guard keeps them current
 */
public record Write(long at, ValueSettings defaults, List<ValueChange> changes) implements Command {
  public static final int MAX_CHANGES = 1000;

  static final int OPCODE = 0x01;

  /** Every change to a value also rewrites its version history. */
  private static final int CHANGE_WEIGHT = 1 << 10;

  public Write {
    changes = List.copyOf(changes);
    checkArgument(
        !changes.isEmpty() && changes.size() <= MAX_CHANGES,
        "A request must have 1 to %s changes.",
        MAX_CHANGES);
    checkArgument(
        changes.size() == 1 || haveDistinctNames(changes),
        "A request must not change the same value twice.");
    checkArgument(
        changes.size() == 1 || changes.stream().noneMatch(ValueChange.Undo.class::isInstance),
        "An undo cannot be combined with other changes.");
  }

  /** A write that no mount's settings apply to. */
  public Write(long at, List<ValueChange> changes) {
    this(at, ValueSettings.UNSET, changes);
  }

  /** Whether no value is changed twice, ignoring re-encryption, which may cover many versions. */
  private static boolean haveDistinctNames(List<ValueChange> changes) {
    // Unlike names, bytes are comparable, so colliding hash codes do not slow this down.
    List<Bytes> names =
        changes.stream()
            .filter(change -> !(change instanceof ValueChange.Reencrypt))
            .map(change -> change.name().toBytes())
            .toList();
    return names.stream().distinct().count() == names.size();
  }

  @Override
  public StoredResult decide(CommandTransaction tx) {
    return new ValueRules(tx, at, defaults).applyAll(changes);
  }

  @Override
  public void writeTo(ByteWriter out) {
    defaults.writeTo(CommandHeader.write(out, OPCODE).u64(at));
    changes.forEach(change -> change.writeTo(out));
  }

  static Write read(ByteReader in) {
    CommandHeader.requireCurrentFormat(in);
    return new Write(in.u64("at_ms"), ValueSettings.read(in), in.listToEnd(ValueChange::read));
  }

  @Override
  public List<BoundEnvelope> envelopes() {
    return changes.stream()
        .flatMap(change -> change.newEnvelope().map(change.name()::bind).stream())
        .toList();
  }

  @Override
  public int applyWeight() {
    return changes.get(0) instanceof ValueChange.Undo
        ? ValueChange.Put.MAX_LENGTH
        : CHANGE_WEIGHT * changes.size();
  }

  @Override
  public Priority priority() {
    return changes.size() == 1 && changes.get(0).mayPurge() ? Priority.PURGE : Priority.ROUTINE;
  }
}
