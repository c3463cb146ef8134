// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.policy;

import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.TableEdits;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The ACL policies, encoded by {@link PolicyCodec}.
 *
 * <pre>
 * "!policy|" name    the policy
 * "!policy-bytes"    u64, the size of all policies
 * </pre>
 */
public final class PolicyTable {
  static final long MAX_BYTES = 64L << 20;

  public static final Bytes POLICIES = Bytes.utf8("!policy|");

  private static final Bytes SIZE = Bytes.utf8("!policy-bytes");

  private PolicyTable() {}

  public static List<TableSpec> tables() {
    return List.of(
        TableSpec.of(POLICIES, PolicyCodec::read).withSecretKeys(),
        TableSpec.ofNumbers(SIZE).holding(TableSpec.Content.DERIVED));
  }

  public static Optional<Policy> get(State state, PolicyName name) {
    return state
        .get(key(name.value()), PolicyCodec::read)
        .or(() -> Optional.of(Policy.DEFAULT).filter(builtIn -> builtIn.name().equals(name)));
  }

  public static boolean exists(State state, PolicyName name) {
    return name.equals(PolicyName.ROOT) || get(state, name).isPresent();
  }

  /** Whether {@code pawl deny} has suspended a principal. */
  public static boolean isSuspended(State state, String principal) {
    return get(state, PolicyName.ownedBy(principal)).filter(Policy::suspendsOwner).isPresent();
  }

  /** Whether a row of any table suspends a principal. */
  public static boolean suspends(Bytes key, Bytes row, String principal) {
    return key.equals(key(PolicyName.ownedBy(principal).value()))
        && Rows.parse(row, PolicyCodec::read).suspendsOwner();
  }

  /** The principals' own policies, for the names that start with a prefix. Scans the store. */
  public static Stream<Policy> owned(State state, String prefix) {
    String names = PolicyName.ownedBy(prefix).value();
    return state.all(key(names), (name, row) -> Rows.parse(row, PolicyCodec::read));
  }

  /** Lists the names of the stored policies. Scans the store. */
  public static Stream<String> names(State state) {
    return state.names(POLICIES);
  }

  static long bytes(State state) {
    return state.counter(SIZE);
  }

  /** Adds a row to the size of all policies, if it is one. */
  public static void count(CommandTransaction tx, Bytes key, Bytes row) {
    if (key.startsWith(POLICIES)) {
      tx.add(SIZE, key.length() + row.length());
    }
  }

  static void put(CommandTransaction tx, Policy policy) {
    TableEdits.putCounted(
        tx,
        key(policy.name().value()),
        PolicyCodec.write(new ByteWriter(), policy).toBytes(),
        SIZE);
  }

  static void remove(CommandTransaction tx, PolicyName name) {
    TableEdits.removeCounted(tx, key(name.value()), SIZE);
  }

  private static Bytes key(String name) {
    return POLICIES.concat(Bytes.utf8(name));
  }
}
