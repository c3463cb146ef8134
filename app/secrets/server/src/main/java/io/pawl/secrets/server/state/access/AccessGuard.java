// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.access;

import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.machine.Guard;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slices;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.Rules;
import io.pawl.secrets.server.state.restore.RestoreTable;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenTable;
import java.util.List;
import java.util.Optional;

/**
 * The state that a request was authorized against. Checking it again at apply time keeps a lagging
 * member from accepting a revoked credential. The same is true of a member whose store has been
 * tampered with.
 *
 * <pre>
 * none         00
 * rules        01 | rules_version u64
 * token        02 | rules_version u64 | token_digest 32 | at_ms u64
 * premises     03 | rules_version u64 | count u16 | premises
 *                | has_token u8 | [token_digest 32 | at_ms u64]
 * </pre>
 */
public sealed interface AccessGuard extends Guard {

  /** For a request in entries of cluster version 1. Any change to a rule invalidates it. */
  record ByRules(long rulesVersion, Optional<Bearer> bearer) implements AccessGuard {
    @Override
    public boolean holdsIn(State state) {
      return acceptsRulesVersion(state, rulesVersion)
          && bearer.stream().allMatch(token -> token.isValidIn(state));
    }

    @Override
    public ByteWriter writeTo(ByteWriter out) {
      out.u8(bearer.isEmpty() ? 1 : 2).u64(rulesVersion);
      bearer.ifPresent(token -> out.bytes(token.digest()).u64(token.at()));
      return out;
    }

    @Override
    public ClusterVersion since() {
      return ClusterVersion.INITIAL;
    }
  }

  /**
   * For any client's request. Changes to rules that the request does not rely on leave it valid.
   *
   * @param rulesVersion in entries of cluster version 2, the premises are not checked while it is
   *     current
   */
  record ByPremises(long rulesVersion, List<Premise> premises, Optional<Bearer> bearer)
      implements AccessGuard {
    public ByPremises {
      premises = List.copyOf(premises);
    }

    /** Creates a guard with a rules version that no state has. */
    public ByPremises(List<Premise> premises, Optional<Bearer> bearer) {
      this(-1, premises, bearer);
    }

    @Override
    public boolean holdsIn(State state) {
      return RestoreTable.outage(state).isEmpty()
          && bearer.stream().allMatch(token -> token.isValidIn(state))
          && (acceptsRulesVersion(state, rulesVersion)
              || premises.stream().allMatch(premise -> premise.holdsIn(state)));
    }

    @Override
    public ByteWriter writeTo(ByteWriter out) {
      out.u8(3).u64(rulesVersion).u16(premises.size());
      premises.forEach(premise -> premise.writeTo(out));
      return out.optional(bearer, token -> out.bytes(token.digest()).u64(token.at()));
    }

    @Override
    public ClusterVersion since() {
      return ClusterVersion.V2;
    }

    private static ByPremises read(ByteReader in, Slices slices) {
      return new ByPremises(
          in.u64("rules_version"),
          in.list(in.u16("count"), each -> Premise.read(each, slices)),
          in.optional("has_token", Bearer::read));
    }
  }

  /**
   * The token that a request was authenticated with.
   *
   * @param at the serving member's clock when it authorized the request, in Unix milliseconds
   */
  record Bearer(Bytes digest, long at) {
    public Bearer {
      Token.requireDigest(digest);
    }

    private boolean isValidIn(State state) {
      return TokenTable.valid(state, digest, at).isPresent();
    }

    private static Bearer read(ByteReader in) {
      return new Bearer(in.bytes(Token.DIGEST_LENGTH, "token_digest"), in.u64("at_ms"));
    }
  }

  /**
   * Whether a rules version is enough to show that the proposer saw the rules of this state. From
   * cluster version 3 it never is, because deleting a rule from a store leaves the version as it
   * was. A guard without premises then cannot hold.
   */
  private static boolean acceptsRulesVersion(State state, long rulesVersion) {
    return ClusterVersion.V3.isAfter(state.clusterVersion())
        && Rules.version(state) == rulesVersion;
  }

  static void declare(Schema schema) {
    schema.guard(1, in -> new ByRules(in.u64("rules_version"), Optional.empty()));
    schema.guard(2, in -> new ByRules(in.u64("rules_version"), Optional.of(Bearer.read(in))));
    schema.guard(3, in -> ByPremises.read(in, schema.slices()));
  }
}
