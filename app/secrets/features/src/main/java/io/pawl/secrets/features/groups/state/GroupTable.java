// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.groups.state;

import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.Rules;
import io.pawl.secrets.server.state.TableEdits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The groups, and their indexes.
 *
 * <pre>
 * "!group|" id                               the group
 * "!group-name|" name                        the id of the group
 * "!group-alias|" alias_id                   the id of the group
 * "!group-claim|" mount_id u64 | alias_name  the id of the group
 * "!group-root|" id                          the id again, if the group has the root policy
 * "!group-bytes"                             u64, the size of all these rows
 * "!group-operators|" mount_id u64           u64, present if the method is reserved for operators
 * </pre>
 */
public final class GroupTable {
  static final long MAX_BYTES = 16L << 20;
  static final Bytes CLAIMS = Bytes.utf8("!group-claim|");

  private static final Bytes ROOTS = Bytes.utf8("!group-root|");
  static final Bytes OPERATORS = Bytes.utf8("!group-operators|");
  private static final Bytes SIZE = Bytes.utf8("!group-bytes");

  /** What a request can identify a group by. */
  public enum Selector {
    ID("!group|"),
    NAME("!group-name|"),
    ALIAS_ID("!group-alias|");

    private final String prefix;

    Selector(String prefix) {
      this.prefix = prefix;
    }

    private Bytes of(String value) {
      return Bytes.utf8(prefix + value);
    }
  }

  static final List<Bytes> RULES =
      List.of(
          Selector.ID.of(""),
          Selector.NAME.of(""),
          Selector.ALIAS_ID.of(""),
          CLAIMS,
          ROOTS,
          OPERATORS);

  private GroupTable() {}

  static List<TableSpec> tables() {
    return List.of(
        TableSpec.of(Selector.ID.of(""), Group::read),
        TableSpec.index(Selector.NAME.of("")).withSecretKeys(),
        TableSpec.index(Selector.ALIAS_ID.of("")),
        TableSpec.index(CLAIMS).withSecretKeys(),
        TableSpec.index(ROOTS),
        TableSpec.ofNumbers(OPERATORS),
        TableSpec.ofNumbers(SIZE));
  }

  public static Optional<Group> get(State state, Selector selector, String value) {
    return selector == Selector.ID
        ? state.get(selector.of(value), Group::read)
        : indexedAt(state, selector.of(value));
  }

  public static Optional<Group> claimedAs(State state, long mountId, String alias) {
    return indexedAt(state, claimKey(mountId, alias));
  }

  /** Reads a rule that only operators can change, so that nobody else can invalidate a guard. */
  public static boolean grantsRoot(State state, String id) {
    return state.get(ROOTS.concat(Bytes.utf8(id))).isPresent();
  }

  static boolean admitsOperators(State state, long mountId) {
    return state.counter(OPERATORS.concat(Rows.u64(mountId))) > 0;
  }

  /** Reserves the login method of a group of operators, until the method is disabled. */
  private static void reserveMethod(CommandTransaction tx, Group group) {
    if (group.grantsRoot() && group.alias().isPresent()) {
      tx.put(OPERATORS.concat(Rows.u64(group.alias().get().mountId())), Rows.u64(1));
    }
  }

  /** Looks up a group by an index key, and rechecks the key in case the group changed meanwhile. */
  private static Optional<Group> indexedAt(State state, Bytes indexKey) {
    return state
        .get(indexKey)
        .flatMap(id -> get(state, Selector.ID, Rows.string(id)))
        .filter(group -> indexKeys(group).contains(indexKey));
  }

  /** Scans the store. */
  static Stream<Group> all(State state) {
    return state.all(Selector.ID.of(""), (id, row) -> Rows.parse(row, Group::read));
  }

  /** Lists the values of a selector. Scans the store. */
  public static Stream<String> list(State state, Selector selector) {
    return state.names(selector.of(""));
  }

  static long bytes(State state) {
    return state.counter(SIZE);
  }

  /** Whether a stored group has this one's name or alias. */
  static boolean collides(State state, Group group) {
    return indexKeys(group).stream().anyMatch(key -> state.get(key).isPresent());
  }

  static void add(CommandTransaction tx, Group group) {
    TableEdits.putCounted(
        tx, Selector.ID.of(group.id()), group.writeTo(new ByteWriter()).toBytes(), SIZE);
    indexKeys(group).forEach(key -> TableEdits.putCounted(tx, key, Bytes.utf8(group.id()), SIZE));
    reserveMethod(tx, group);
  }

  static void remove(CommandTransaction tx, String id) {
    Optional<Group> group = get(tx, Selector.ID, id);
    if (group.isPresent()) {
      indexKeys(group.get()).forEach(key -> TableEdits.removeCounted(tx, key, SIZE));
      reserveMethod(tx, group.get());
    }
    TableEdits.removeCounted(tx, Selector.ID.of(id), SIZE);
  }

  /** Removes an alias whose login method has been disabled. The group stays. */
  static void purgeAlias(CommandTransaction tx, Bytes claimKey) {
    Optional<Group> group = indexedAt(tx, claimKey);
    if (group.isPresent()) {
      removeAlias(tx, group.get());
      Rules.changed(tx);
    }
  }

  static void removeAlias(CommandTransaction tx, Group group) {
    remove(tx, group.id());
    add(tx, group.withoutAlias());
  }

  private static List<Bytes> indexKeys(Group group) {
    List<Bytes> keys = new ArrayList<>(List.of(Selector.NAME.of(group.name())));
    if (group.grantsRoot()) {
      keys.add(ROOTS.concat(Bytes.utf8(group.id())));
    }
    if (group.alias().isPresent()) {
      Group.Alias alias = group.alias().get();
      keys.add(Selector.ALIAS_ID.of(alias.id()));
      keys.add(claimKey(alias.mountId(), alias.name()));
    }
    return keys;
  }

  private static Bytes claimKey(long mountId, String alias) {
    return CLAIMS.concat(Rows.u64(mountId)).concat(Bytes.utf8(alias));
  }
}
