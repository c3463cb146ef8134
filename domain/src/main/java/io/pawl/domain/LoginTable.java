// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.login.AppRoleBinding;
import io.pawl.domain.login.LoginConfig;
import io.pawl.domain.login.Role;
import io.pawl.domain.login.RoleName;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;

/**
 * The roles and configurations of login methods, encoded by {@link LoginCodec}.
 *
 * <pre>
 * "!role|" mount_id u64 | name          the role
 * "!role-id|" mount_id u64 | role_id    the name of the AppRole role with this role ID
 * "!login-config|" mount_id u64         the configuration
 * "!login-bytes"                        u64, the size of all these rows
 * </pre>
 */
public final class LoginTable {
  static final long MAX_BYTES = 64L << 20;

  static final Bytes ROLES = Bytes.utf8("!role|");
  static final Bytes CONFIGS = Bytes.utf8("!login-config|");
  static final Bytes ROLE_IDS = Bytes.utf8("!role-id|");

  private static final Bytes SIZE = Bytes.utf8("!login-bytes");

  private final Rows rows;

  LoginTable(Rows rows) {
    this.rows = rows;
  }

  public Optional<Role> role(long mountId, RoleName name) {
    return rows.get(key(ROLES, mountId, name.value()), LoginCodec::readRole);
  }

  /** The AppRole role with this role ID. */
  public Optional<Role> roleWithId(long mountId, String roleId) {
    return rows.get(key(ROLE_IDS, mountId, roleId))
        .flatMap(name -> role(mountId, new RoleName(Rows.string(name))));
  }

  /** Lists the names of the roles that follow {@code after}. */
  public Page<String> roleNames(long mountId, String after) {
    return rows.page(
        key(ROLES, mountId, ""),
        Rows.successor(key(ROLES, mountId, after)),
        Page.MAX_ITEMS,
        (name, row) -> Rows.string(name));
  }

  public Optional<LoginConfig> config(long mountId) {
    return rows.get(key(CONFIGS, mountId, ""), LoginCodec::readConfig);
  }

  long bytes() {
    return rows.counter(SIZE);
  }

  void put(long mountId, Role role) {
    String name = role.name().value();
    unindex(mountId, role.name());
    rows.putCounted(
        key(ROLES, mountId, name), LoginCodec.write(new ByteWriter(), role).toBytes(), SIZE);
    roleIdKey(mountId, role).ifPresent(key -> rows.putCounted(key, Bytes.utf8(name), SIZE));
  }

  /** Removes a role together with its secret IDs. */
  void remove(long mountId, RoleName name) {
    unindex(mountId, name);
    rows.removeCounted(key(ROLES, mountId, name.value()), SIZE);
    new SecretIdTable(rows).drop(mountId, name);
  }

  private void unindex(long mountId, RoleName name) {
    role(mountId, name)
        .flatMap(role -> roleIdKey(mountId, role))
        .ifPresent(key -> rows.removeCounted(key, SIZE));
  }

  void put(long mountId, LoginConfig config) {
    rows.putCounted(
        key(CONFIGS, mountId, ""), LoginCodec.write(new ByteWriter(), config).toBytes(), SIZE);
  }

  /** Removes a role or the configuration of a removed mount, by the key of its row. */
  void purge(long mountId, Bytes key) {
    if (key.startsWith(ROLES)) {
      rows.get(key, LoginCodec::readRole).ifPresent(role -> remove(mountId, role.name()));
    } else {
      rows.removeCounted(key, SIZE);
    }
  }

  private static Optional<Bytes> roleIdKey(long mountId, Role role) {
    return role.binding() instanceof AppRoleBinding binding
        ? Optional.of(key(ROLE_IDS, mountId, binding.roleId()))
        : Optional.empty();
  }

  private static Bytes key(Bytes table, long mountId, String rest) {
    return new ByteWriter().bytes(table).u64(mountId).bytes(Bytes.utf8(rest)).toBytes();
  }
}
