// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login.state;

import io.pawl.domain.machine.Slices;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.secrets.server.state.Annotations;
import io.pawl.secrets.server.state.token.TokenCodec;

/**
 * Encodes roles and login configurations, for both rows and {@link LoginChange} commands. Each
 * {@link Binding} and {@link LoginConfig} encodes its own fields.
 *
 * <pre>
 * command   opcode u8 = 10 | version u8 = 2 | change
 * change    put role 1     mount_id u64 | role
 *           delete role 2  mount_id u64 | name
 *           configure 3    mount_id u64 | config | has_secret u8 | if so: length u16 | envelope
 *           4 and 5        like 1 and 3, but by a delegate; from cluster version 4
 * role      name | count u8 | policies | omits_default u8 | ttl_ms u64 | max_ttl_ms u64
 *           | explicit_max_ttl_ms u64 | period_ms u64 | max_uses u64
 *           | if there are any, from cluster version 2: 00 | annotations
 *           | method u8 | binding
 * config    if there are any, from cluster version 3: 00 | annotations
 *           | method u8 | fields
 * strings   length u16 | UTF-8
 * </pre>
 */
public final class LoginCodec {
  /** Precedes annotations. No login method has this code. */
  private static final int ANNOTATED = 0;

  private LoginCodec() {}

  public static ByteWriter write(ByteWriter out, Role role) {
    TokenSettings tokens = role.tokens();
    TokenCodec.write(out.string(role.name().value()), tokens.policies());
    out.flag(tokens.omitsDefaultPolicy())
        .u64(tokens.ttl())
        .u64(tokens.maxTtl())
        .u64(tokens.explicitMaxTtl())
        .u64(tokens.period())
        .u64(tokens.maxUses());
    if (!role.annotations().isEmpty()) {
      role.annotations().writeTo(out.u8(ANNOTATED));
    }
    return role.binding().writeTo(out.u8(role.binding().method().code()));
  }

  static Role readRole(ByteReader in, Slices slices) {
    RoleName name = readName(in);
    TokenSettings tokens =
        new TokenSettings(
            TokenCodec.readPolicies(in),
            in.flag("omits_default"),
            in.u64("ttl_ms"),
            in.u64("max_ttl_ms"),
            in.u64("explicit_max_ttl_ms"),
            in.u64("period_ms"),
            in.u64("max_uses"));
    Annotations annotations = Annotations.NONE;
    int code = in.u8("method");
    if (code == ANNOTATED) {
      annotations = Annotations.read(in);
      code = in.u8("method");
    }
    return new Role(name, tokens, method(code, slices).bindingReader.apply(in), annotations);
  }

  public static RoleName readName(ByteReader in) {
    return new RoleName(in.string("role"));
  }

  public static ByteWriter write(ByteWriter out, LoginConfig config) {
    if (!config.annotations().isEmpty()) {
      config.annotations().writeTo(out.u8(ANNOTATED));
    }
    return config.writeTo(out.u8(config.method().code()));
  }

  static LoginConfig readConfig(ByteReader in, Slices slices) {
    int code = in.u8("method");
    if (code != ANNOTATED) {
      return method(code, slices).configReader.apply(in);
    }
    Annotations annotations = Annotations.read(in);
    return method(in.u8("method"), slices).configReader.apply(in).with(annotations);
  }

  private static LoginMethod method(int code, Slices slices) {
    return slices.implementing(LoginMethod.class).stream()
        .filter(method -> method.type.code() == code)
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("Unknown login method " + code + "."));
  }
}
