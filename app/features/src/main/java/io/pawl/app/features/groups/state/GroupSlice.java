// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.groups.state;

import io.pawl.app.server.state.Rules;
import io.pawl.app.server.state.mount.MountData;
import io.pawl.app.server.state.policy.Memberships;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.Slices;
import io.pawl.domain.machine.State;
import io.pawl.domain.row.Table;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The groups and their aliases. */
public final class GroupSlice
    implements Slice, Rules.Owner, Memberships.Directory, MountData.Owner {
  @Override
  public Map<Integer, Function<ByteReader, Command>> commands(Slices all) {
    return Map.of(GroupChange.OPCODE, GroupChange::read);
  }

  @Override
  public List<Table> tables(Slices all) {
    return GroupTable.tables();
  }

  @Override
  public List<RefusalCode> refusals() {
    return List.of(GroupRefusal.values());
  }

  @Override
  public List<Bytes> rulePrefixes() {
    return GroupTable.RULES;
  }

  @Override
  public Optional<Memberships.Grant> grantOf(State state, long mountId, String alias) {
    return GroupTable.claimedAs(state, mountId, alias)
        .map(group -> new Memberships.Grant(group.name(), group.policies()));
  }

  @Override
  public List<MountData> mountData() {
    return List.of(new MountData(GroupTable.CLAIMS, GroupTable::purgeAlias));
  }
}
