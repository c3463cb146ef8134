// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.login.Binding;
import io.pawl.domain.login.LoginChange;
import io.pawl.domain.login.LoginConfig;
import io.pawl.domain.login.Role;
import io.pawl.domain.login.RoleName;
import io.pawl.domain.login.TokenSettings;
import io.pawl.domain.mount.Mount;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;

/**
 * Encodes roles, login configurations and changes to them. Each {@link Binding} and {@link
 * LoginConfig} encodes its own fields.
 *
 * <pre>
 * change    put role 1     mount_id u64 | role
 *           delete role 2  mount_id u64 | name
 *           configure 3    mount_id u64 | config | has_secret u8 | if so: length u16 | envelope
 * role      name | count u8 | policies | omits_default u8 | ttl_ms u64 | max_ttl_ms u64
 *           | explicit_max_ttl_ms u64 | period_ms u64 | max_uses u64 | method u8 | binding
 * config    method u8 | fields
 * strings   length u16 | UTF-8
 * </pre>
 */
final class LoginCodec {
  private LoginCodec() {}

  static void write(ByteWriter out, LoginChange change) {
    if (change instanceof LoginChange.PutRole put) {
      write(out.u8(1).u64(put.mountId()), put.role());
    } else if (change instanceof LoginChange.DeleteRole delete) {
      out.u8(2).u64(delete.mountId()).string(delete.name().value());
    } else {
      LoginChange.Configure configure = (LoginChange.Configure) change;
      write(out.u8(3).u64(change.mountId()), configure.config())
          .optional(configure.secret(), envelope -> out.u16(envelope.length()).bytes(envelope));
    }
  }

  static LoginChange read(ByteReader in) {
    int kind = in.u8("kind");
    long mountId = in.u64("mount_id");
    return switch (kind) {
      case 1 -> new LoginChange.PutRole(mountId, readRole(in));
      case 2 -> new LoginChange.DeleteRole(mountId, readName(in));
      case 3 ->
          new LoginChange.Configure(
              mountId,
              readConfig(in),
              in.optional("has_secret", it -> it.bytes(it.u16("length"), "envelope")));
      default -> throw in.malformed(Sentinel.ENTRY_MALFORMED, "Unknown login change %s.", kind);
    };
  }

  static ByteWriter write(ByteWriter out, Role role) {
    TokenSettings tokens = role.tokens();
    TokenCodec.write(out.string(role.name().value()), tokens.policies());
    out.flag(tokens.omitsDefaultPolicy())
        .u64(tokens.ttl())
        .u64(tokens.maxTtl())
        .u64(tokens.explicitMaxTtl())
        .u64(tokens.period())
        .u64(tokens.maxUses());
    return role.binding().writeTo(out.u8(role.binding().method().code()));
  }

  static Role readRole(ByteReader in) {
    return new Role(
        readName(in),
        new TokenSettings(
            TokenCodec.readPolicies(in),
            in.flag("omits_default"),
            in.u64("ttl_ms"),
            in.u64("max_ttl_ms"),
            in.u64("explicit_max_ttl_ms"),
            in.u64("period_ms"),
            in.u64("max_uses")),
        Binding.read(Mount.Type.ofCode(in.u8("method")), in));
  }

  static RoleName readName(ByteReader in) {
    return new RoleName(in.string("role"));
  }

  static ByteWriter write(ByteWriter out, LoginConfig config) {
    return config.writeTo(out.u8(config.method().code()));
  }

  static LoginConfig readConfig(ByteReader in) {
    return LoginConfig.read(Mount.Type.ofCode(in.u8("method")), in);
  }
}
