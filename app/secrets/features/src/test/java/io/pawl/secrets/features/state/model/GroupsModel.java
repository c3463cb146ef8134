// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static io.pawl.secrets.features.TestFeatures.CATALOG;
import static io.pawl.secrets.features.state.model.Rejection.require;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.groups.state.Group;
import io.pawl.secrets.features.groups.state.GroupChange;
import io.pawl.secrets.features.groups.state.GroupRefusal;
import io.pawl.secrets.features.groups.state.GroupSlice;
import io.pawl.secrets.features.groups.state.GroupTable;
import io.pawl.secrets.features.state.model.Coverage.Scenario;
import io.pawl.secrets.server.state.policy.Memberships;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Specifies groups and their aliases, without any index. */
final class GroupsModel {
  private Map<String, Group> groups = new TreeMap<>();

  void change(GroupChange change) throws Rejection {
    if (change instanceof GroupChange.Put put) {
      Map<String, Group> next = new TreeMap<>(groups);
      for (Group group : put.groups()) {
        next.put(group.id(), group);
        require(
            areDistinct(next.values().stream().map(Group::name))
                && areDistinct(aliases(next).map(Group.Alias::id))
                && areDistinct(aliases(next).map(GroupsModel::claimKey)),
            GroupRefusal.NAME_IN_USE);
      }
      groups = next;
    } else if (change instanceof GroupChange.DeleteAlias delete) {
      groups.replaceAll(
          (id, group) ->
              group.alias().map(Group.Alias::id).equals(Optional.of(delete.aliasId()))
                  ? group.withoutAlias()
                  : group);
    } else {
      groups.remove(((GroupChange.Delete) change).id());
    }
  }

  private static boolean areDistinct(Stream<?> values) {
    List<?> all = values.toList();
    return Set.copyOf(all).size() == all.size();
  }

  private static Stream<Group.Alias> aliases(Map<String, Group> groups) {
    return groups.values().stream().flatMap(group -> group.alias().stream());
  }

  /** The rows that a sweep of this login method must name. */
  List<Bytes> keysOf(long mountId) {
    return aliases(groups)
        .filter(alias -> alias.mountId() == mountId)
        .map(GroupsModel::claimKey)
        .toList();
  }

  /** Removes aliases but not their groups. Returns whether there were any. */
  boolean sweep(List<Bytes> rows) {
    List<Group> swept =
        groups.values().stream()
            .filter(
                group ->
                    group.alias().map(GroupsModel::claimKey).filter(rows::contains).isPresent())
            .toList();
    for (Group group : swept) {
      groups.put(
          group.id(),
          new Group(
              group.id(), group.name(), group.policies(), group.metadata(), Optional.empty()));
      Coverage.record(Scenario.ALIAS_SWEPT);
    }
    return !swept.isEmpty();
  }

  private static Bytes claimKey(Group.Alias alias) {
    return Bytes.utf8("!group-claim|")
        .concat(Rows.u64(alias.mountId()))
        .concat(Bytes.utf8(alias.name()));
  }

  void verify(OrderedBytes rows) {
    State state = CATALOG.state(rows);
    for (Group group : groups.values()) {
      assertThat(GroupTable.get(state, GroupTable.Selector.ID, group.id())).contains(group);
      assertThat(GroupTable.get(state, GroupTable.Selector.NAME, group.name())).contains(group);
      group
          .alias()
          .ifPresent(
              alias -> {
                assertThat(GroupTable.get(state, GroupTable.Selector.ALIAS_ID, alias.id()))
                    .contains(group);
                assertThat(new GroupSlice().grantOf(state, alias.mountId(), alias.name()))
                    .contains(new Memberships.Grant(group.name(), group.policies()));
              });
    }
    assertThat(Tables.countedRows(state, "!group", "!group-bytes").size())
        .as("two rows for each group, and two for each alias")
        .isEqualTo(2 * (groups.size() + aliases(groups).count()));
  }
}
