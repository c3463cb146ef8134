// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.approle.state;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandHeader;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Priority;
import io.pawl.domain.machine.Refusal;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.approle.state.SecretId.StorageKey;
import io.pawl.secrets.features.login.state.LoginCodec;
import io.pawl.secrets.features.login.state.LoginTable;
import io.pawl.secrets.features.login.state.RoleName;
import io.pawl.secrets.server.state.Revocation;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenChange;
import io.pawl.secrets.server.state.token.TokenCodec;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.util.List;
import java.util.Optional;

/**
 * A change to the secret IDs of AppRole roles. Only the log can decide which logins get the last
 * uses of one.
 */
public sealed interface SecretIdChange extends Command {
  int OPCODE = 0x11;

  /** A change to a secret ID rewrites its row and its index entries. */
  int WEIGHT = 1 << 10;

  @Override
  default int applyWeight() {
    return WEIGHT;
  }

  /** Adds a secret ID to a role. */
  record Create(long mountId, RoleName role, SecretId secretId) implements SecretIdChange {

    @Override
    public StoredResult decide(CommandTransaction tx) {
      if (LoginTable.role(tx, mountId, role).isEmpty()) {
        return Refusal.of(AppRoleRefusal.ROLE_UNKNOWN);
      }
      long group = SecretIdTable.group(tx, mountId, role).orElse(tx.newRevision());
      if (SecretIdTable.stored(tx, new StorageKey(group, secretId.digest())).isPresent()) {
        return Refusal.of(AppRoleRefusal.SECRET_ID_EXISTS);
      }

      SecretIdTable.putGroup(tx, mountId, role, group);
      SecretIdTable.put(tx, group, secretId);
      return SecretIdTable.bytesOf(tx, group) > SecretIdTable.MAX_BYTES_PER_ROLE
          ? Refusal.of(AppRoleRefusal.SECRET_IDS_FULL, SecretIdTable.MAX_BYTES_PER_ROLE)
          : tx.done();
    }

    @Override
    public Priority priority() {
      return Priority.CREDENTIAL;
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE).u8(1).u64(mountId).string(role.value());
      SecretIdCodec.write(out.bytes(secretId.digest()), secretId);
    }
  }

  /**
   * Takes one use of a secret ID and adds a token, or does neither. The secret ID must belong to
   * the token's role, and be valid at the time of the token's creation.
   */
  record Redeem(Bytes digest, Token token) implements SecretIdChange {
    public Redeem {
      Token.requireDigest(digest);
      checkArgument(token.spec().login().isPresent(), "The token must name a role.");
    }

    /** If the token is refused, the state machine discards the use as well. */
    @Override
    public StoredResult decide(CommandTransaction tx) {
      TokenSpec.Login login = token.spec().login().orElseThrow();
      Optional<StorageKey> key =
          RoleName.tryParse(login.role())
              .flatMap(role -> SecretIdTable.group(tx, login.mountId(), role))
              .map(group -> new StorageKey(group, digest));
      Optional<SecretId> valid =
          key.flatMap(it -> SecretIdTable.stored(tx, it))
              .filter(secretId -> secretId.isValidAt(token.createdAt()));
      if (valid.isEmpty()) {
        return Refusal.of(AppRoleRefusal.SECRET_ID_INVALID);
      }

      Optional<SecretId> rest = valid.get().used();
      if (rest.isEmpty()) {
        SecretIdTable.remove(tx, key.get());
      } else if (!rest.equals(valid)) {
        SecretIdTable.put(tx, key.get().group(), rest.get());
      }
      return new TokenChange.Create(token).decide(tx);
    }

    @Override
    public Priority priority() {
      return Priority.CREDENTIAL;
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE).u8(2).bytes(digest);
      TokenCodec.write(out.bytes(token.digest()), token);
    }
  }

  /** Removes a secret ID, if it exists. The tokens that it has obtained stay valid. */
  record Destroy(long mountId, RoleName role, Bytes digest) implements SecretIdChange, Revocation {
    public Destroy {
      Token.requireDigest(digest);
    }

    @Override
    public StoredResult decide(CommandTransaction tx) {
      SecretIdTable.group(tx, mountId, role)
          .ifPresent(group -> SecretIdTable.remove(tx, new StorageKey(group, digest)));
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE).u8(3).u64(mountId).string(role.value()).bytes(digest);
    }

    @Override
    public boolean revokesSomethingIn(State state) {
      return SecretIdTable.withDigest(state, mountId, role, digest).isPresent();
    }
  }

  /** Removes those of the secret IDs that have expired or lost their role. */
  record Sweep(long at, List<StorageKey> keys) implements SecretIdChange {
    public static final int MAX_KEYS = 500;

    public Sweep {
      keys = List.copyOf(keys);
      checkArgument(keys.size() <= MAX_KEYS, "A sweep covers at most %s secret IDs.", MAX_KEYS);
    }

    /** The next sweep, or empty if no secret ID has expired or lost its role. Scans the store. */
    public static Optional<Sweep> next(State state, long now) {
      List<StorageKey> batch = SecretIdTable.obsolete(state, now, MAX_KEYS);
      return batch.isEmpty() ? Optional.empty() : Optional.of(new Sweep(now, batch));
    }

    @Override
    public Priority priority() {
      return Priority.SWEEP;
    }

    @Override
    public StoredResult decide(CommandTransaction tx) {
      for (StorageKey key : keys) {
        if (SecretIdTable.isDropped(tx, key.group())
            || SecretIdTable.stored(tx, key).filter(it -> !it.isValidAt(at)).isPresent()) {
          SecretIdTable.remove(tx, key);
        }
      }
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE).u8(4).u64(at);
      keys.forEach(key -> SecretIdCodec.write(out, key));
    }

    @Override
    public int applyWeight() {
      return WEIGHT * keys.size();
    }
  }

  static SecretIdChange read(ByteReader in) {
    CommandHeader.requireCurrentFormat(in);
    int kind = in.u8("kind");
    return switch (kind) {
      case 1 ->
          new Create(
              in.u64("mount_id"),
              LoginCodec.readName(in),
              SecretIdCodec.readSecretId(TokenCodec.readDigest(in), in));
      case 2 ->
          new Redeem(
              TokenCodec.readDigest(in), TokenCodec.readToken(TokenCodec.readDigest(in), in));
      case 3 -> new Destroy(in.u64("mount_id"), LoginCodec.readName(in), TokenCodec.readDigest(in));
      case 4 -> new Sweep(in.u64("at_ms"), in.listToEnd(SecretIdCodec::readKey));
      default -> throw CoreError.ENTRY_MALFORMED.fault("Unknown secret ID change %s.", kind);
    };
  }
}
