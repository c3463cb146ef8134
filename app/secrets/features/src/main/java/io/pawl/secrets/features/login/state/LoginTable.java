// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login.state;

import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.Slices;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.TableEdits;
import io.pawl.secrets.server.state.mount.MountType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The roles and configurations of login methods, encoded by {@link LoginCodec}.
 *
 * <pre>
 * "!role|" mount_id u64 | name          the role
 * "!role-id|" mount_id u64 | role_id    the name of the role with this alias
 * "!login-config|" mount_id u64         the configuration
 * "!login-bytes"                        u64, the size of all these rows
 * "!login-delegated|" mount_id u64      empty, if the method is delegated
 * "!login-written|" type u8             u64, the revision of the last write to such a method
 * </pre>
 */
public final class LoginTable {
  static final long MAX_BYTES = 64L << 20;

  static final Bytes ROLES = Bytes.utf8("!role|");
  static final Bytes CONFIGS = Bytes.utf8("!login-config|");
  static final Bytes ALIASES = Bytes.utf8("!role-id|");

  static final Bytes DELEGATED = Bytes.utf8("!login-delegated|");
  static final Bytes WRITTEN = Bytes.utf8("!login-written|");
  private static final Bytes SIZE = Bytes.utf8("!login-bytes");

  private LoginTable() {}

  static List<TableSpec> tables(Slices slices) {
    return List.of(
        TableSpec.of(ROLES, in -> LoginCodec.readRole(in, slices)).withSecretKeys(),
        TableSpec.of(CONFIGS, in -> LoginCodec.readConfig(in, slices)),
        TableSpec.index(ALIASES).withSecretKeys(),
        TableSpec.index(DELEGATED),
        TableSpec.ofNumbers(WRITTEN),
        TableSpec.ofNumbers(SIZE));
  }

  public static Optional<Role> role(State state, long mountId, RoleName name) {
    return state.get(
        key(ROLES, mountId, name.value()), in -> LoginCodec.readRole(in, state.slices()));
  }

  /** The role with this {@linkplain Binding#alias alias}. */
  public static Optional<Role> roleWithAlias(State state, long mountId, String alias) {
    return state
        .get(key(ALIASES, mountId, alias))
        .flatMap(name -> role(state, mountId, new RoleName(Rows.string(name))));
  }

  /** Lists the names of the roles. Scans the store. */
  public static Stream<String> roleNames(State state, long mountId) {
    return state.names(key(ROLES, mountId, ""));
  }

  public static Optional<LoginConfig> config(State state, long mountId) {
    return state.get(key(CONFIGS, mountId, ""), in -> LoginCodec.readConfig(in, state.slices()));
  }

  /** Whether anyone but an operator is known to have written a role or the configuration. */
  public static boolean isDelegated(State state, long mountId) {
    return state.get(key(DELEGATED, mountId, "")).isPresent();
  }

  static void markDelegated(CommandTransaction tx, long mountId) {
    tx.put(key(DELEGATED, mountId, ""), Bytes.EMPTY);
  }

  /**
   * Makes a guard fail if any role or configuration of this type is written from now on. Call it
   * before scanning them, because a guard covers only the rows that were looked up.
   */
  public static void relyOnAll(State guarded, MountType type) {
    var unused = guarded.get(writtenKey(type));
  }

  private static void markWritten(CommandTransaction tx, MountType type) {
    tx.put(writtenKey(type), Rows.u64(tx.newRevision()));
  }

  private static Bytes writtenKey(MountType type) {
    return new ByteWriter().bytes(WRITTEN).u8(type.code()).toBytes();
  }

  static long bytes(State state) {
    return state.counter(SIZE);
  }

  static void put(CommandTransaction tx, long mountId, Role role) {
    String name = role.name().value();
    unindex(tx, mountId, role.name());
    TableEdits.putCounted(
        tx, key(ROLES, mountId, name), LoginCodec.write(new ByteWriter(), role).toBytes(), SIZE);
    aliasKey(mountId, role)
        .ifPresent(key -> TableEdits.putCounted(tx, key, Bytes.utf8(name), SIZE));
    markWritten(tx, role.binding().method());
  }

  static void remove(CommandTransaction tx, long mountId, RoleName name) {
    unindex(tx, mountId, name);
    TableEdits.removeCounted(tx, key(ROLES, mountId, name.value()), SIZE);
    for (LoginMethod method : tx.slices().implementing(LoginMethod.class)) {
      method.roleRemoved(tx, mountId, name);
    }
  }

  private static void unindex(CommandTransaction tx, long mountId, RoleName name) {
    role(tx, mountId, name)
        .flatMap(role -> aliasKey(mountId, role))
        .ifPresent(key -> TableEdits.removeCounted(tx, key, SIZE));
  }

  static void put(CommandTransaction tx, long mountId, LoginConfig config) {
    TableEdits.putCounted(
        tx, key(CONFIGS, mountId, ""), LoginCodec.write(new ByteWriter(), config).toBytes(), SIZE);
    markWritten(tx, config.method());
  }

  static void purgeRole(CommandTransaction tx, Bytes rowKey) {
    long mountId = Rows.number(rowKey.suffix(ROLES.length()).prefix(Long.BYTES));
    tx.get(rowKey, in -> LoginCodec.readRole(in, tx.slices()))
        .ifPresent(role -> remove(tx, mountId, role.name()));
  }

  static void purgeConfig(CommandTransaction tx, Bytes rowKey) {
    TableEdits.removeCounted(tx, rowKey, SIZE);
  }

  private static Optional<Bytes> aliasKey(long mountId, Role role) {
    return role.binding().alias().map(alias -> key(ALIASES, mountId, alias));
  }

  private static Bytes key(Bytes table, long mountId, String rest) {
    return new ByteWriter().bytes(table).u64(mountId).bytes(Bytes.utf8(rest)).toBytes();
  }
}
