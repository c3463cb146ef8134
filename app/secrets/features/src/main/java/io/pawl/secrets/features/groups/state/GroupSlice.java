// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.groups.state;

import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.Rules;
import io.pawl.secrets.server.state.mount.MountData;
import io.pawl.secrets.server.state.policy.Memberships;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The groups and their aliases. */
public final class GroupSlice
    implements Slice, Rules.Owner, Memberships.Directory, MountData.Owner {
  @Override
  public void declare(Schema schema) {
    schema.command(GroupChange.OPCODE, GroupChange::read);
    schema.tables(GroupTable.tables());
    schema.refusals(GroupRefusal.values());
  }

  @Override
  public List<Bytes> rulePrefixes() {
    return GroupTable.RULES;
  }

  @Override
  public Stream<Memberships.GroupSummary> groups(State state) {
    return GroupTable.all(state)
        .map(
            group ->
                new Memberships.GroupSummary(
                    group.name(), group.alias().map(Group.Alias::name), group.policies()));
  }

  @Override
  public Optional<Memberships.Grant> grantOf(State state, long mountId, String alias) {
    return GroupTable.claimedAs(state, mountId, alias)
        .map(group -> new Memberships.Grant(group.name(), group.policies()));
  }

  @Override
  public boolean admitsOperators(State state, long mountId) {
    return GroupTable.admitsOperators(state, mountId);
  }

  @Override
  public List<MountData> mountData() {
    return List.of(
        new MountData(GroupTable.CLAIMS, GroupTable::purgeAlias),
        new MountData(GroupTable.OPERATORS, CommandTransaction::remove));
  }
}
