// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.oidc.state;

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
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenChange;
import io.pawl.secrets.server.state.token.TokenCodec;
import java.util.List;
import java.util.Optional;

/**
 * A change to the completed flows. Only the log can decide which of two callbacks gets the token.
 *
 * <pre>
 * command   opcode u8 = 19 | version u8 = 2 | change
 * change    complete 1  flow | digest 32 | token
 *           sweep 2     flows
 * flow      expires_at_ms u64 | random 16
 * </pre>
 */
public sealed interface FlowChange extends Command {
  int OPCODE = 0x19;

  /** Records a flow and adds its token, or does neither. */
  record Complete(FlowId flow, Token token) implements FlowChange {
    @Override
    public StoredResult decide(CommandTransaction tx) {
      if (FlowTable.contains(tx, flow)) {
        return Refusal.of(OidcRefusal.FLOW_COMPLETED);
      }
      FlowTable.add(tx, flow);
      return FlowTable.bytes(tx) > FlowTable.MAX_BYTES
          ? Refusal.of(OidcRefusal.FLOWS_FULL, FlowTable.MAX_BYTES)
          : new TokenChange.Create(token).decide(tx);
    }

    @Override
    public Priority priority() {
      return Priority.CREDENTIAL;
    }

    @Override
    public void writeTo(ByteWriter out) {
      flow.writeTo(CommandHeader.write(out, OPCODE).u8(1));
      TokenCodec.write(out.bytes(token.digest()), token);
    }

    @Override
    public int applyWeight() {
      return TokenChange.WEIGHT;
    }
  }

  /** Forgets flows that members no longer accept. */
  record Sweep(List<FlowId> flows) implements FlowChange {
    private static final int MAX_FLOWS = 500;

    /** Longer than the members' clocks can differ and a callback can take. */
    private static final long GRACE_MILLIS = 60_000;

    public Sweep {
      flows = List.copyOf(flows);
      checkArgument(flows.size() <= MAX_FLOWS, "A sweep covers at most %s flows.", MAX_FLOWS);
    }

    static Optional<Command> next(State state, long now) {
      List<FlowId> expired =
          FlowTable.oldest(state, MAX_FLOWS).stream()
              .filter(flow -> flow.expiresAt() <= now - GRACE_MILLIS)
              .toList();
      return expired.isEmpty() ? Optional.empty() : Optional.of(new Sweep(expired));
    }

    @Override
    public Priority priority() {
      return Priority.SWEEP;
    }

    @Override
    public StoredResult decide(CommandTransaction tx) {
      flows.forEach(flow -> FlowTable.remove(tx, flow));
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE).u8(2);
      flows.forEach(flow -> flow.writeTo(out));
    }
  }

  static FlowChange read(ByteReader in) {
    CommandHeader.requireCurrentFormat(in);
    int kind = in.u8("kind");
    return switch (kind) {
      case 1 -> new Complete(FlowId.read(in), TokenCodec.readToken(TokenCodec.readDigest(in), in));
      case 2 -> new Sweep(in.listToEnd(FlowId::read));
      default -> throw CoreError.ENTRY_MALFORMED.fault("Unknown flow change %s.", kind);
    };
  }
}
