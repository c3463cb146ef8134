// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.Command.Bootstrap;
import io.pawl.domain.Command.Rotate;
import io.pawl.domain.Command.Write;
import io.pawl.domain.access.Identity;
import io.pawl.domain.access.Token;
import io.pawl.domain.access.TokenChange;
import io.pawl.domain.access.TokenSpec;
import io.pawl.domain.arbitrary.UnencryptedEnvelope;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.value.ValueChange;
import io.pawl.domain.value.ValueName;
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
import java.util.function.Consumer;

/** An in-memory store for the state machine, with factories for common test data. */
final class TestState implements OrderedBytes {
  static final DekId STORAGE = new DekId(7);
  static final DekId RAFT = new DekId(8);
  static final CreatedAt.Recorded TIME = new CreatedAt.Recorded(5);

  private final NavigableMap<Bytes, Bytes> rows = new TreeMap<>();
  private long requests;
  private long lastIndex;

  /** Returns a bootstrapped state at revision 1. */
  static TestState bootstrapped() {
    TestState state = new TestState();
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
  List<Result> apply(List<Proposal> entry) {
    State view = view();
    List<Result> results = StateMachine.apply(view, new LogPosition(2, ++lastIndex), entry);
    commit(view);
    return results;
  }

  private void commit(State view) {
    view.pendingWrites()
        .forEach(
            (key, row) -> row.ifPresentOrElse(it -> rows.put(key, it), () -> rows.remove(key)));
  }

  /** Applies a command under a fresh request id, in an entry of its own. */
  Result execute(Command command) {
    return apply(List.of(new Proposal(new RequestId(0, -1, ++requests), command))).get(0);
  }

  Result write(ValueChange... changes) {
    return execute(new Write(5, List.of(changes)));
  }

  /** Skips ahead to a revision without applying the requests in between. */
  void skipTo(long revision) {
    change(view -> view.putRevision(revision));
  }

  /** Overwrites a counter, so that a test can reach a limit without storing that much. */
  void putCounter(String key, long value) {
    putCounter(Bytes.utf8(key), value);
  }

  void putCounter(Bytes key, long value) {
    rows.put(key, Rows.u64(value));
  }

  void change(Consumer<State> change) {
    State view = view();
    change.accept(view);
    commit(view);
  }

  State view() {
    return new State(this);
  }

  Map<Bytes, Bytes> rows() {
    return new TreeMap<>(rows);
  }

  /** The rows of one table. */
  Map<Bytes, Bytes> rows(String prefix) {
    Bytes prefixBytes = Bytes.copyOf(prefix.getBytes(StandardCharsets.US_ASCII));
    Map<Bytes, Bytes> found = rows();
    found.keySet().removeIf(key -> !key.startsWith(prefixBytes));
    return found;
  }

  /** An unconditional put of an empty value under the {@link #STORAGE} key. */
  static ValueChange.Put put(String name) {
    return new ValueChange.Put(
        new ValueName(name),
        ValueChange.Condition.NONE,
        "",
        UnencryptedEnvelope.of(STORAGE, Bytes.EMPTY));
  }

  /** A token of the principal {@code app}, created at time 0. A TTL of 0 never ends. */
  static Token token(int serial, long ttl, Optional<Token> parent) {
    TokenSpec spec = TokenSpec.of(Identity.named("app", false), ttl);
    return Token.issue(Token.digestOf("secret " + serial), spec, parent.map(Token::digest), 0);
  }

  static Command create(Token token) {
    return new Command.ChangeTokens(new TokenChange.Create(token));
  }

  static WrappedKey key(DekId id) {
    return new WrappedKey(id, new WrappedDek(Bytes.ofHex("%016x".formatted(id.value()))));
  }

  static Rotate rotation(Purpose purpose, DekId id) {
    return new Rotate(TIME, Rotate.Kind.ROTATE, purpose, key(id), registration(id, 1));
  }

  static Registration registration(DekId key, int epoch) {
    return new Registration(
        key, new NodeId(0xabcd), new LocalEpoch(epoch), new Incarnation.Present(1, epoch));
  }
}
