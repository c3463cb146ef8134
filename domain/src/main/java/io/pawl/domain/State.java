// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/**
 * The replicated state: typed tables over an ordered map of bytes. Each table documents its rows,
 * and only the {@link StateMachine} and the rules that it calls can change them. Four rows belong
 * to no table:
 *
 * <pre>
 * "!applied"          term u64 | index u64 | digest u64, of the last applied log entry
 * "!cluster-version"  u16; absent while it is 1
 * "!revision"         u64, the current revision
 * "!rules-version"    u64, the revision that last changed a policy, a mount or a login method
 * </pre>
 *
 * <p>Writes are buffered until the caller commits {@link #pendingWrites} atomically. Instances are
 * cheap and not thread-safe, so each reader creates its own.
 */
public final class State {
  /** The smallest key. A store without this row is considered empty. */
  public static final Bytes APPLIED = Bytes.utf8("!applied");

  /** The key of the row that {@link #readClusterVersion} decodes. */
  public static final Bytes CLUSTER_VERSION = Bytes.utf8("!cluster-version");

  private static final int DIGEST_OFFSET = 2 * Long.BYTES;
  private static final Bytes REVISION = Bytes.utf8("!revision");

  private static final Bytes RULES_VERSION = Bytes.utf8("!rules-version");

  private static final List<Bytes> RULE_TABLES =
      List.of(
          PolicyTable.POLICIES,
          MountTable.MOUNTS,
          LoginTable.ROLES,
          LoginTable.ROLE_IDS,
          LoginTable.CONFIGS);

  private final Rows rows;

  public State(OrderedBytes committed) {
    this.rows = new Rows(committed);
  }

  public WriterTable writers() {
    return new WriterTable(rows);
  }

  public KeyTable keys() {
    return new KeyTable(rows);
  }

  public ValueTable values() {
    return new ValueTable(rows);
  }

  public ChangeTable changes() {
    return new ChangeTable(rows);
  }

  public TokenTable tokens() {
    return new TokenTable(rows);
  }

  public PolicyTable policies() {
    return new PolicyTable(rows);
  }

  public MountTable mounts() {
    return new MountTable(rows);
  }

  public LoginTable logins() {
    return new LoginTable(rows);
  }

  public SecretIdTable secretIds() {
    return new SecretIdTable(rows);
  }

  public TransitTable transit() {
    return new TransitTable(rows);
  }

  ResultTable results() {
    return new ResultTable(rows);
  }

  /** Whether a row is usually read only once, so that caching it would just evict others. */
  public static boolean isReadOnce(Bytes key) {
    return key.startsWith(ResultTable.RESULTS);
  }

  /** Whether a row is one of the rules that the {@link #rulesVersion} covers. */
  public static boolean isRule(Bytes key) {
    return RULE_TABLES.stream().anyMatch(key::startsWith);
  }

  /**
   * A view of this state that reports a premise for each {@linkplain #isRule rule} that is looked
   * up through it, whether or not the rule exists. Listings are not reported.
   */
  public State observedBy(Consumer<Premise> observer) {
    return new State(
        new OrderedBytes() {
          @Override
          public Optional<Bytes> get(Bytes key) {
            Optional<Bytes> row = rows.get(key);
            if (isRule(key)) {
              observer.accept(Premise.Row.of(key, row));
            }
            return row;
          }

          @Override
          public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
            rows.scan(from, visitor);
          }
        });
  }

  Optional<Bytes> row(Bytes key) {
    return rows.get(key);
  }

  /** The current revision, which increases by one for each stored result and jumps on a restore. */
  public long revision() {
    return rows.counter(REVISION);
  }

  /** The revision without the pending writes. */
  long committedRevision() {
    return new State(rows.committed()).revision();
  }

  void putRevision(long revision) {
    rows.put(REVISION, Rows.u64(revision));
  }

  /**
   * The revision that last changed the rules by which requests are routed and authorized, such as a
   * policy. Tokens do not affect it.
   */
  public long rulesVersion() {
    return rows.counter(RULES_VERSION);
  }

  void putRulesVersion(long revision) {
    rows.put(RULES_VERSION, Rows.u64(revision));
  }

  /** The version that decides which commands are accepted, and by which rules. */
  public ClusterVersion clusterVersion() {
    return rows.get(CLUSTER_VERSION).map(State::readClusterVersion).orElse(ClusterVersion.INITIAL);
  }

  /** Decodes the {@link #CLUSTER_VERSION} row. */
  public static ClusterVersion readClusterVersion(Bytes row) {
    return Rows.parse(row, ClusterVersion::read);
  }

  void raiseClusterVersion(ClusterVersion target) {
    if (target.isAfter(clusterVersion())) {
      rows.put(CLUSTER_VERSION, target.writeTo(new ByteWriter()).toBytes());
    }
  }

  /** The position of the last applied entry, or (0, 0) if there is none. */
  public LogPosition applied() {
    return rows.get(APPLIED).map(State::readApplied).orElse(new LogPosition(0, 0));
  }

  /** Decodes the position in the {@link #APPLIED} row. */
  public static LogPosition readApplied(Bytes row) {
    return Rows.parse(
        row.prefix(DIGEST_OFFSET), in -> new LogPosition(in.u64("term"), in.u64("index")));
  }

  /** The {@link StateDigest} as of the last applied entry. */
  public long digest() {
    return rows.get(APPLIED).map(row -> Rows.number(row.suffix(DIGEST_OFFSET))).orElse(0L);
  }

  /** Must be the last write of an entry, because the digest covers all the others. */
  void putApplied(LogPosition position) {
    long digest = StateDigest.after(digest(), position, rows.pending());
    rows.put(
        APPLIED, new ByteWriter().u64(position.term()).u64(position.index()).u64(digest).toBytes());
  }

  /** The buffered writes. An empty value deletes its key. */
  public Map<Bytes, Optional<Bytes>> pendingWrites() {
    return rows.pending();
  }

  /** A scratch copy of this state. Its writes are discarded unless they are {@link #merge}d. */
  State fork() {
    return new State(rows);
  }

  void merge(State fork) {
    rows.pending().putAll(fork.pendingWrites());
  }
}
