// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.access;

import static com.google.common.base.Preconditions.checkArgument;
import static io.pawl.domain.machine.CommandHeader.requireCurrentFormat;

import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.Slices;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.AccessRefusal;
import io.pawl.secrets.server.state.Merge;
import io.pawl.secrets.server.state.Restorable;
import io.pawl.secrets.server.state.Rules;
import io.pawl.secrets.server.state.Sweepable;
import io.pawl.secrets.server.state.TableEdits;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.mount.MountCodec;
import io.pawl.secrets.server.state.mount.MountMerge;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.mount.MountType;
import io.pawl.secrets.server.state.mount.Mountable;
import io.pawl.secrets.server.state.policy.PolicyChange;
import io.pawl.secrets.server.state.policy.PolicyCodec;
import io.pawl.secrets.server.state.policy.PolicyTable;
import io.pawl.secrets.server.state.token.PersonChange;
import io.pawl.secrets.server.state.token.PersonTable;
import io.pawl.secrets.server.state.token.TokenChange;
import io.pawl.secrets.server.state.token.TokenTable;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tokens, people, policies and mounts: the state by which the server routes and authorizes
 * requests.
 */
public final class AccessSlice implements Slice, Rules.Owner, Sweepable, Restorable {
  @Override
  public void declare(Schema schema) {
    Slices all = schema.slices();
    schema.command(TokenChange.OPCODE, TokenChange::read);
    schema.command(PersonChange.OPCODE, PersonChange::read);
    schema.command(
        PolicyChange.Put.OPCODE,
        in -> new PolicyChange.Put(PolicyCodec.read(requireCurrentFormat(in))));
    schema.command(
        PolicyChange.Delete.OPCODE,
        in -> new PolicyChange.Delete(PolicyCodec.readName(requireCurrentFormat(in))));
    schema.command(
        MountChange.Add.OPCODE,
        in -> new MountChange.Add(MountCodec.read(requireCurrentFormat(in), all)));
    schema.command(
        MountChange.Tune.OPCODE,
        in -> new MountChange.Tune(MountCodec.read(requireCurrentFormat(in), all)));
    schema.command(
        MountChange.Remove.OPCODE,
        in -> new MountChange.Remove(requireCurrentFormat(in).string("path")));
    schema.command(
        MountChange.Sweep.OPCODE, in -> MountChange.Sweep.read(requireCurrentFormat(in), all));

    schema.tables(TableSpec.Content.CREDENTIALS, TokenTable.tables());
    schema.tables(PersonTable.tables());
    schema.tables(PolicyTable.tables());
    schema.tables(MountTable.tables(all));
    schema.tables(TableSpec.Content.CLUSTER, List.of(TableSpec.ofNumbers(Rules.VERSION)));
    schema.refusals(AccessRefusal.values());
    checkMountTypes(all);
  }

  /**
   * Removes the credentials in a backup, some of which may have been revoked since it was taken.
   */
  public static void removeCredentials(CommandTransaction backup) {
    backup.slices().tables().stream()
        .filter(table -> table.content() == TableSpec.Content.CREDENTIALS)
        .forEach(table -> TableEdits.removeCommitted(backup, table.prefix()));
  }

  private static void checkMountTypes(Slices all) {
    checkArgument(
        all.implementing(Mountable.class).stream().flatMap(it -> it.initialMount().stream()).count()
            <= 1,
        "Only one slice can have an initial mount.");
    Set<Integer> codes = new LinkedHashSet<>(List.of(MountType.TOKEN.code()));
    Set<String> names = new LinkedHashSet<>(List.of(MountType.TOKEN.toString()));
    for (MountType type : Mountable.allTypes(all)) {
      checkArgument(
          codes.add(type.code()) && names.add(type.toString()),
          "The code or the name of mount type %s is used twice. Choose another.",
          type);
    }
  }

  /**
   * A restore must neither readmit a denied principal, nor forget who has signed in since the
   * backup.
   */
  @Override
  public boolean survivesRestore(Bytes key, Bytes row) {
    return key.startsWith(PersonTable.PEOPLE)
        || (key.startsWith(PolicyTable.POLICIES)
            && Rows.parse(row, PolicyCodec::read).suspendsOwner());
  }

  @Override
  public void countRestored(CommandTransaction tx, Bytes key, Bytes row) {
    PersonTable.count(tx, key, row);
    PolicyTable.count(tx, key, row);
  }

  @Override
  public Optional<Merge> merge() {
    return Optional.of(new MountMerge());
  }

  @Override
  public void finishRestore(CommandTransaction tx) {
    Rules.changed(tx);
  }

  @Override
  public List<Bytes> rulePrefixes() {
    return List.of(PolicyTable.POLICIES, MountTable.MOUNTS);
  }

  /**
   * Mounts come first, because their sweeps are the only ones that a full disk does not stop.
   * People are adopted before their tokens are swept.
   */
  @Override
  public Optional<Command> nextSweep(State state, long now) {
    return MountChange.Sweep.next(state)
        .map(Command.class::cast)
        .or(() -> PersonChange.Adopt.next(state))
        .or(() -> TokenChange.Sweep.next(state, now));
  }
}
