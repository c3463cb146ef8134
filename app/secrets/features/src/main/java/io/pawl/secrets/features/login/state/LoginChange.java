// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login.state;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.machine.BoundEnvelope;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandHeader;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Refusal;
import io.pawl.domain.machine.Slices;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.kv.state.ValueChange;
import io.pawl.secrets.features.kv.state.ValueTable;
import io.pawl.secrets.features.kv.state.Write;
import io.pawl.secrets.server.state.Revocation;
import io.pawl.secrets.server.state.Rules;
import java.util.List;
import java.util.Optional;

/**
 * A change to the roles or the configuration of a login method. A login that was verified against
 * the old rule gets no token after the change.
 */
public sealed interface LoginChange extends Command {
  int OPCODE = 0x10;

  /** The limit for an encoded binding or configuration. Every login decodes them. */
  int MAX_BYTES = 64 << 10;

  /**
   * Creates or replaces a role. Existing tokens keep their policies and lifetimes.
   *
   * @param byDelegate whether to mark the method as {@linkplain LoginTable#isDelegated delegated}
   */
  record PutRole(long mountId, Role role, boolean byDelegate) implements LoginChange {
    public PutRole(long mountId, Role role) {
      this(mountId, role, /* byDelegate= */ false);
    }

    public PutRole {
      requireFits("A role", role.binding().writeTo(new ByteWriter()));
    }

    @Override
    public StoredResult decide(CommandTransaction tx) {
      Optional<Role> owner =
          role.binding().alias().flatMap(alias -> LoginTable.roleWithAlias(tx, mountId, alias));
      if (owner.isPresent() && !owner.get().name().equals(role.name())) {
        return Refusal.of(LoginRefusal.ROLE_ID_IN_USE);
      }
      LoginTable.put(tx, mountId, role);
      if (byDelegate) {
        LoginTable.markDelegated(tx, mountId);
      }
      return finish(tx);
    }

    @Override
    public void writeTo(ByteWriter out) {
      LoginCodec.write(CommandHeader.write(out, OPCODE).u8(byDelegate ? 4 : 1).u64(mountId), role);
    }
  }

  /**
   * Removes a role and whatever its method stores for it. Its tokens stay valid, but cannot be
   * renewed.
   */
  record DeleteRole(long mountId, RoleName name) implements LoginChange, Revocation {

    @Override
    public StoredResult decide(CommandTransaction tx) {
      LoginTable.remove(tx, mountId, name);
      return finish(tx);
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE).u8(2).u64(mountId).string(name.value());
    }

    @Override
    public boolean revokesSomethingIn(State state) {
      return LoginTable.role(state, mountId, name).isPresent();
    }
  }

  /**
   * Replaces the configuration, and destroys the secret of the previous one.
   *
   * @param secret the envelope for {@link LoginConfig#secretName}
   * @param byDelegate whether to mark the method as {@linkplain LoginTable#isDelegated delegated}
   */
  record Configure(long mountId, LoginConfig config, Optional<Bytes> secret, boolean byDelegate)
      implements LoginChange {
    public Configure(long mountId, LoginConfig config, Optional<Bytes> secret) {
      this(mountId, config, secret, /* byDelegate= */ false);
    }

    public Configure {
      checkArgument(
          secret.isPresent() == config.secretName(mountId).isPresent()
              && secret.map(ValueChange::isEnvelope).orElse(true),
          "The secret of the configuration is missing or malformed.");
      requireFits("A configuration", config.writeTo(new ByteWriter()));
    }

    @Override
    public StoredResult decide(CommandTransaction tx) {
      LoginTable.config(tx, mountId)
          .flatMap(old -> old.secretName(mountId))
          .ifPresent(name -> ValueTable.purge(tx, name));
      LoginTable.put(tx, mountId, config);
      if (byDelegate) {
        LoginTable.markDelegated(tx, mountId);
      }
      return writeOfSecret()
          .map(write -> write.decide(tx))
          .filter(Refusal.class::isInstance)
          .orElseGet(() -> finish(tx));
    }

    @Override
    public void writeTo(ByteWriter out) {
      LoginCodec.write(CommandHeader.write(out, OPCODE).u8(byDelegate ? 5 : 3).u64(mountId), config)
          .optional(secret, envelope -> out.u16(envelope.length()).bytes(envelope));
    }

    @Override
    public List<BoundEnvelope> envelopes() {
      return writeOfSecret().map(Write::envelopes).orElse(List.of());
    }

    private Optional<Write> writeOfSecret() {
      return config
          .secretName(mountId)
          .map(
              name ->
                  new ValueChange.Put(name, ValueChange.Condition.NONE, "", secret.orElseThrow()))
          .map(put -> new Write(/* at= */ 0, List.of(put)));
    }
  }

  private static void requireFits(String what, ByteWriter encoded) {
    checkArgument(
        encoded.toBytes().length() <= MAX_BYTES, "%s must not exceed %s bytes.", what, MAX_BYTES);
  }

  static LoginChange read(ByteReader in, Slices slices) {
    CommandHeader.requireCurrentFormat(in);
    int kind = in.u8("kind");
    long mountId = in.u64("mount_id");
    return switch (kind) {
      case 1, 4 -> new PutRole(mountId, LoginCodec.readRole(in, slices), kind == 4);
      case 2 -> new DeleteRole(mountId, LoginCodec.readName(in));
      case 3, 5 ->
          new Configure(
              mountId,
              LoginCodec.readConfig(in, slices),
              in.optional("has_secret", it -> it.bytes(it.u16("length"), "envelope")),
              kind == 5);
      default -> throw CoreError.ENTRY_MALFORMED.fault("Unknown login change %s.", kind);
    };
  }

  private static StoredResult finish(CommandTransaction tx) {
    if (LoginTable.bytes(tx) > LoginTable.MAX_BYTES) {
      return Refusal.of(LoginRefusal.ROLES_FULL, LoginTable.MAX_BYTES);
    }
    Rules.changed(tx);
    return tx.done();
  }
}
