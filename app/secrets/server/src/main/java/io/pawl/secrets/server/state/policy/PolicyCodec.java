// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.policy;

import com.google.common.collect.Sets;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import java.util.EnumSet;

/**
 * Encodes policies.
 *
 * <pre>
 * policy    name | source | rules
 * rule      pattern | capabilities u8, from the lowest bit: create, read, update, patch, delete,
 *           list, sudo, deny
 * strings   length u16 | UTF-8
 * </pre>
 */
public final class PolicyCodec {
  private PolicyCodec() {}

  public static ByteWriter write(ByteWriter out, Policy policy) {
    out.string(policy.name().value()).string(policy.source());
    for (Rule rule : policy.rules()) {
      out.string(rule.pattern().text())
          .u8(rule.capabilities().stream().mapToInt(PolicyCodec::bit).sum());
    }
    return out;
  }

  public static Policy read(ByteReader in) {
    return new Policy(readName(in), in.string("source"), in.listToEnd(PolicyCodec::readRule));
  }

  public static PolicyName readName(ByteReader in) {
    return new PolicyName(in.string("policy"));
  }

  private static Rule readRule(ByteReader in) {
    PathPattern pattern = new PathPattern(in.string("pattern"));
    int bits = in.u8("capabilities");
    return new Rule(
        pattern, Sets.filter(EnumSet.allOf(Capability.class), each -> (bits & bit(each)) != 0));
  }

  private static int bit(Capability capability) {
    return switch (capability) {
      case CREATE -> 0x01;
      case READ -> 0x02;
      case UPDATE -> 0x04;
      case PATCH -> 0x08;
      case DELETE -> 0x10;
      case LIST -> 0x20;
      case SUDO -> 0x40;
      case DENY -> 0x80;
    };
  }
}
