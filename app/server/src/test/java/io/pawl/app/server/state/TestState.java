// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.state;

import io.pawl.app.server.Server;
import io.pawl.app.server.state.policy.Identity;
import io.pawl.app.server.state.token.Token;
import io.pawl.app.server.state.token.TokenChange;
import io.pawl.app.server.state.token.TokenSpec;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.log.LogPosition;
import io.pawl.domain.log.RequestId;
import io.pawl.domain.log.Result;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import io.pawl.domain.registry.KeyChange.Bootstrap;
import io.pawl.domain.registry.KeyChange.Rotate;
import io.pawl.domain.row.OrderedBytes;
import io.pawl.domain.row.Rows;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.writer.Incarnation;
import io.pawl.domain.writer.LocalEpoch;
import io.pawl.domain.writer.NodeId;
import io.pawl.domain.writer.Registration;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/** An in-memory store for the state machine, with factories for common test data. */
public final class TestState implements OrderedBytes {
  public static final DekId STORAGE = new DekId(7);
  public static final DekId RAFT = new DekId(8);
  public static final CreatedAt.Recorded TIME = new CreatedAt.Recorded(5);

  private final NavigableMap<Bytes, Bytes> rows = new TreeMap<>();
  private final Catalog catalog;
  private long requests;
  private long lastIndex;

  /** An empty state with only the server's own slices. */
  public TestState() {
    this(Server.catalogOf(List.of()));
  }

  public TestState(Catalog catalog) {
    this.catalog = catalog;
  }

  /** Returns a bootstrapped state at revision 1. */
  public static TestState bootstrapped(Catalog catalog) {
    TestState state = new TestState(catalog);
    state.execute(new Bootstrap(TIME, key(STORAGE), key(RAFT), List.of()));
    return state;
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    return Optional.ofNullable(rows.get(key));
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    for (Map.Entry<Bytes, Bytes> row : rows.tailMap(from).entrySet()) {
      if (!visitor.test(row.getKey(), row.getValue())) {
        return;
      }
    }
  }

  /** Applies and commits a log entry. */
  public List<Result> apply(List<Proposal> entry) {
    StateMachine machine = new StateMachine(view());
    List<Result> results = machine.apply(new LogPosition(2, ++lastIndex), entry);
    commit(machine.pendingWrites());
    return results;
  }

  private void commit(Map<Bytes, Optional<Bytes>> writes) {
    writes.forEach(
        (key, row) -> row.ifPresentOrElse(it -> rows.put(key, it), () -> rows.remove(key)));
  }

  /** Applies a command under a fresh request id, in an entry of its own. */
  public Result execute(Command command) {
    return apply(List.of(new Proposal(new RequestId(0, -1, ++requests), command))).get(0);
  }

  /** Skips ahead to a revision without applying the requests in between. */
  public void skipTo(long revision) {
    putCounter(State.REVISION, revision);
  }

  /** Overwrites a counter, so that a test can reach a limit without storing that much. */
  public void putCounter(String key, long value) {
    putCounter(Bytes.utf8(key), value);
  }

  public void putCounter(Bytes key, long value) {
    rows.put(key, Rows.u64(value));
  }

  public void putRow(Bytes key, Bytes row) {
    rows.put(key, row);
  }

  public void restore(Bootstrap keys, ClusterId origin, boolean keepTokens) {
    StateMachine machine = new StateMachine(view());
    machine.restore(tx -> keys.activateInBackup(tx, origin), keepTokens, 0);
    commit(machine.pendingWrites());
  }

  public State view() {
    return catalog.state(this);
  }

  public Map<Bytes, Bytes> rows() {
    return new TreeMap<>(rows);
  }

  /** The rows of one table. */
  public Map<Bytes, Bytes> rows(String prefix) {
    Bytes prefixBytes = Bytes.copyOf(prefix.getBytes(StandardCharsets.US_ASCII));
    Map<Bytes, Bytes> found = rows();
    found.keySet().removeIf(key -> !key.startsWith(prefixBytes));
    return found;
  }

  /** A token of the principal {@code app}, created at time 0. A TTL of 0 never ends. */
  public static Token token(int serial, long ttl, Optional<Token> parent) {
    TokenSpec spec = TokenSpec.of(Identity.named("app", false), ttl);
    return Token.issue(Token.digestOf("secret " + serial), spec, parent.map(Token::digest), 0);
  }

  public static Command create(Token token) {
    return new TokenChange.Create(token);
  }

  public static WrappedKey key(DekId id) {
    return new WrappedKey(id, new WrappedDek(Bytes.ofHex("%016x".formatted(id.value()))));
  }

  public static Rotate rotation(Purpose purpose, DekId id) {
    return new Rotate(TIME, Rotate.Kind.ROTATE, purpose, key(id), registration(id, 1));
  }

  public static Registration registration(DekId key, int epoch) {
    return new Registration(
        key, new NodeId(0xabcd), new LocalEpoch(epoch), new Incarnation.Present(1, epoch));
  }
}
