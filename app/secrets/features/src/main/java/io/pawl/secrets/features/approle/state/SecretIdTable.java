// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.approle.state;

import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StatePage;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.approle.state.SecretId.StorageKey;
import io.pawl.secrets.features.login.state.RoleName;
import io.pawl.secrets.server.state.TableEdits;
import io.pawl.secrets.server.state.token.Token;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Secret IDs, encoded by {@link SecretIdCodec}. Those of one role form a {@linkplain StorageKey
 * group}. Deleting the role drops the group in constant time, and sweeps remove its rows later.
 *
 * <pre>
 * "!secret-id|" group u64 | digest 32                       the secret ID
 * "!secret-id-bytes|" group u64                             u64, the size of the group
 * "!secret-id-dropped|" group u64                           empty; the group has yet to be swept
 * "!secret-id-expiry|" at_ms u64 | group u64 | digest 32    empty
 * "!secret-id-group|" mount_id u64 | role                   group u64
 * </pre>
 */
public final class SecretIdTable {
  /** About 200,000 secret IDs without metadata. */
  static final long MAX_BYTES_PER_ROLE = 16L << 20;

  private static final Bytes SECRET_IDS = Bytes.utf8("!secret-id|");
  private static final Bytes SIZES = Bytes.utf8("!secret-id-bytes|");
  private static final Bytes DROPPED = Bytes.utf8("!secret-id-dropped|");
  private static final Bytes EXPIRIES = Bytes.utf8("!secret-id-expiry|");
  private static final Bytes GROUPS = Bytes.utf8("!secret-id-group|");

  private SecretIdTable() {}

  static List<TableSpec> tables() {
    return List.of(
        new TableSpec(
            SECRET_IDS,
            (key, row) ->
                Rows.parse(row, in -> SecretIdCodec.readSecretId(key.suffix(Long.BYTES), in))),
        TableSpec.ofNumbers(SIZES),
        TableSpec.ofNumbers(GROUPS).withSecretKeys(),
        TableSpec.index(DROPPED),
        TableSpec.index(EXPIRIES));
  }

  /** A role's secret ID with this digest, unless it has expired. */
  public static Optional<SecretId> valid(
      State state, long mountId, RoleName role, Bytes digest, long at) {
    return withDigest(state, mountId, role, digest).filter(secretId -> secretId.isValidAt(at));
  }

  /** A role's secret ID with this digest, expired or not. */
  static Optional<SecretId> withDigest(State state, long mountId, RoleName role, Bytes digest) {
    return group(state, mountId, role)
        .flatMap(group -> stored(state, new StorageKey(group, digest)));
  }

  /** A role's secret ID whose digest starts with these bytes, expired or not. Scans the store. */
  public static Optional<SecretId> find(
      State state, long mountId, RoleName role, Bytes digestPrefix) {
    return group(state, mountId, role)
        .flatMap(
            group ->
                keysFrom(state, group, digestPrefix, 1).items().stream()
                    .filter(key -> key.digest().startsWith(digestPrefix))
                    .findFirst())
        .flatMap(it -> stored(state, it));
  }

  /** Lists the accessors of a role's secret IDs, expired or not. Scans the store. */
  public static Stream<String> accessors(State state, long mountId, RoleName role) {
    return keys(state, mountId, role).map(key -> Token.accessorOf(key.digest()));
  }

  /** All secret IDs of a role, expired or not. Scans the store. */
  static Stream<SecretId> all(State state, long mountId, RoleName role) {
    return keys(state, mountId, role).flatMap(key -> stored(state, key).stream());
  }

  private static Stream<StorageKey> keys(State state, long mountId, RoleName role) {
    return group(state, mountId, role).stream()
        .flatMap(id -> state.all(key(SECRET_IDS, id), (digest, row) -> new StorageKey(id, digest)));
  }

  private static StatePage<StorageKey> keysFrom(State state, long group, Bytes from, int limit) {
    Bytes prefix = key(SECRET_IDS, group);
    return state.page(
        prefix, prefix.concat(from), limit, (digest, row) -> new StorageKey(group, digest));
  }

  /** Some of the secret IDs that have lost their role or expired. Scans the store. */
  static List<StorageKey> obsolete(State state, long now, int limit) {
    List<StorageKey> dropped = someDropped(state, limit);
    return dropped.isEmpty() ? someExpired(state, now, limit) : dropped;
  }

  private static List<StorageKey> someDropped(State state, int limit) {
    return state.page(DROPPED, DROPPED, 1, (group, row) -> Rows.number(group)).items().stream()
        .flatMap(group -> keysFrom(state, group, Bytes.EMPTY, limit).items().stream())
        .toList();
  }

  private static List<StorageKey> someExpired(State state, long now, int limit) {
    return state.page(EXPIRIES, EXPIRIES, limit, (key, row) -> key).items().stream()
        .takeWhile(key -> Rows.number(key.prefix(Long.BYTES)) <= now)
        .map(key -> Rows.parse(key.suffix(Long.BYTES), SecretIdCodec::readKey))
        .toList();
  }

  static Optional<Long> group(State state, long mountId, RoleName role) {
    return state.get(groupKey(mountId, role)).map(Rows::number);
  }

  static void putGroup(CommandTransaction tx, long mountId, RoleName role, long group) {
    tx.put(groupKey(mountId, role), Rows.u64(group));
  }

  /** Invalidates all of a role's secret IDs. */
  static void drop(CommandTransaction tx, long mountId, RoleName role) {
    Optional<Long> group = group(tx, mountId, role);
    if (group.isPresent()) {
      tx.remove(groupKey(mountId, role));
      if (bytesOf(tx, group.get()) > 0) {
        tx.put(key(DROPPED, group.get()), Bytes.EMPTY);
      }
    }
  }

  static boolean isDropped(State state, long group) {
    return state.get(key(DROPPED, group)).isPresent();
  }

  static long bytesOf(State state, long group) {
    return state.counter(key(SIZES, group));
  }

  static Optional<SecretId> stored(State state, StorageKey key) {
    return state.get(rowKey(key), in -> SecretIdCodec.readSecretId(key.digest(), in));
  }

  static void put(CommandTransaction tx, long group, SecretId secretId) {
    StorageKey key = new StorageKey(group, secretId.digest());
    Bytes row = SecretIdCodec.write(new ByteWriter(), secretId).toBytes();
    TableEdits.putCounted(tx, rowKey(key), row, key(SIZES, group));
    secretId.expiry().ifPresent(at -> tx.put(expiryKey(at, key), Bytes.EMPTY));
  }

  /** Removes a secret ID, if it exists. */
  static void remove(CommandTransaction tx, StorageKey key) {
    stored(tx, key).flatMap(SecretId::expiry).ifPresent(at -> tx.remove(expiryKey(at, key)));
    TableEdits.removeCounted(tx, rowKey(key), key(SIZES, key.group()));
    if (bytesOf(tx, key.group()) == 0) {
      tx.remove(key(DROPPED, key.group()));
    }
  }

  private static Bytes rowKey(StorageKey key) {
    return key(SECRET_IDS, key.group()).concat(key.digest());
  }

  private static Bytes expiryKey(long at, StorageKey key) {
    return SecretIdCodec.write(new ByteWriter().bytes(EXPIRIES).u64(at), key).toBytes();
  }

  private static Bytes groupKey(long mountId, RoleName role) {
    return key(GROUPS, mountId).concat(Bytes.utf8(role.value()));
  }

  private static Bytes key(Bytes table, long id) {
    return table.concat(Rows.u64(id));
  }
}
