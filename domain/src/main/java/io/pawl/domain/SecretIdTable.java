// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.access.Token;
import io.pawl.domain.login.RoleName;
import io.pawl.domain.login.SecretId;
import io.pawl.domain.login.SecretIdChange.StorageKey;
import io.pawl.domain.login.SecretIdChange.Sweep;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;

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

  private static final Bytes ALL = Bytes.utf8("!secret-id");
  private static final Bytes SECRET_IDS = Bytes.utf8("!secret-id|");
  private static final Bytes SIZES = Bytes.utf8("!secret-id-bytes|");
  private static final Bytes DROPPED = Bytes.utf8("!secret-id-dropped|");
  private static final Bytes EXPIRIES = Bytes.utf8("!secret-id-expiry|");
  private static final Bytes GROUPS = Bytes.utf8("!secret-id-group|");

  private final Rows rows;

  SecretIdTable(Rows rows) {
    this.rows = rows;
  }

  /** A role's secret ID with this digest, unless it has expired. */
  public Optional<SecretId> valid(long mountId, RoleName role, Bytes digest, long at) {
    return group(mountId, role)
        .flatMap(group -> stored(new StorageKey(group, digest)))
        .filter(secretId -> secretId.isValidAt(at));
  }

  /** Whether a role has a secret ID with this digest, expired or not. */
  boolean contains(long mountId, RoleName role, Bytes digest) {
    return group(mountId, role).flatMap(group -> stored(new StorageKey(group, digest))).isPresent();
  }

  /** A role's secret ID whose digest starts with these bytes, expired or not. Scans the store. */
  public Optional<SecretId> find(long mountId, RoleName role, Bytes digestPrefix) {
    return group(mountId, role)
        .flatMap(
            group ->
                keysFrom(group, digestPrefix, 1).items().stream()
                    .filter(key -> key.digest().startsWith(digestPrefix))
                    .findFirst())
        .flatMap(this::stored);
  }

  /** Lists the accessors of a role's secret IDs that follow {@code after}, expired or not. */
  public Page<String> accessors(long mountId, RoleName role, String after) {
    // The padding skips the digest that the previous page ended with.
    Bytes from = Bytes.ofHex(after.isEmpty() ? "" : after + "ff".repeat(Token.DIGEST_LENGTH));
    Page<StorageKey> page =
        group(mountId, role)
            .map(group -> keysFrom(group, from, Page.MAX_ITEMS))
            .orElse(new Page<>(List.of(), false));
    return new Page<>(
        page.items().stream().map(key -> Token.accessorOf(key.digest())).toList(), page.hasMore());
  }

  private Page<StorageKey> keysFrom(long group, Bytes from, int limit) {
    Bytes prefix = key(SECRET_IDS, group);
    return rows.page(
        prefix, prefix.concat(from), limit, (digest, row) -> new StorageKey(group, digest));
  }

  /** The next sweep, or empty if no secret ID has expired or lost its role. Scans the store. */
  public Optional<Sweep> nextSweep(long now) {
    List<StorageKey> dropped = someDropped();
    List<StorageKey> batch = dropped.isEmpty() ? someExpired(now) : dropped;
    return batch.isEmpty() ? Optional.empty() : Optional.of(new Sweep(now, batch));
  }

  private List<StorageKey> someDropped() {
    return rows.page(DROPPED, DROPPED, 1, (group, row) -> Rows.number(group)).items().stream()
        .flatMap(group -> keysFrom(group, Bytes.EMPTY, Sweep.MAX_KEYS).items().stream())
        .toList();
  }

  private List<StorageKey> someExpired(long now) {
    return rows.page(EXPIRIES, EXPIRIES, Sweep.MAX_KEYS, (key, row) -> key).items().stream()
        .takeWhile(key -> Rows.number(key.prefix(Long.BYTES)) <= now)
        .map(key -> Rows.parse(key.suffix(Long.BYTES), SecretIdCodec::readKey))
        .toList();
  }

  Optional<Long> group(long mountId, RoleName role) {
    return rows.get(groupKey(mountId, role)).map(Rows::number);
  }

  void putGroup(long mountId, RoleName role, long group) {
    rows.put(groupKey(mountId, role), Rows.u64(group));
  }

  /** Invalidates all of a role's secret IDs. */
  void drop(long mountId, RoleName role) {
    Optional<Long> group = group(mountId, role);
    if (group.isPresent()) {
      rows.remove(groupKey(mountId, role));
      if (bytesOf(group.get()) > 0) {
        rows.put(key(DROPPED, group.get()), Bytes.EMPTY);
      }
    }
  }

  boolean isDropped(long group) {
    return rows.get(key(DROPPED, group)).isPresent();
  }

  long bytesOf(long group) {
    return rows.counter(key(SIZES, group));
  }

  Optional<SecretId> stored(StorageKey key) {
    return rows.get(rowKey(key), in -> SecretIdCodec.readSecretId(key.digest(), in));
  }

  void put(long group, SecretId secretId) {
    StorageKey key = new StorageKey(group, secretId.digest());
    Bytes row = SecretIdCodec.write(new ByteWriter(), secretId).toBytes();
    rows.putCounted(rowKey(key), row, key(SIZES, group));
    secretId.expiry().ifPresent(at -> rows.put(expiryKey(at, key), Bytes.EMPTY));
  }

  /** Removes a secret ID, if it exists. */
  void remove(StorageKey key) {
    stored(key).flatMap(SecretId::expiry).ifPresent(at -> rows.remove(expiryKey(at, key)));
    rows.removeCounted(rowKey(key), key(SIZES, key.group()));
    if (bytesOf(key.group()) == 0) {
      rows.remove(key(DROPPED, key.group()));
    }
  }

  /** Removes every secret ID, except those that are only in the pending writes. */
  void removeCommitted() {
    rows.removeCommitted(ALL);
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
