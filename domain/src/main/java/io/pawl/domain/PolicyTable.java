// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import com.google.common.collect.Comparators;
import io.pawl.domain.access.Policy;
import io.pawl.domain.access.PolicyName;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;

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

  static final Bytes POLICIES = Bytes.utf8("!policy|");

  private static final Bytes SIZE = Bytes.utf8("!policy-bytes");

  private final Rows rows;

  PolicyTable(Rows rows) {
    this.rows = rows;
  }

  public Optional<Policy> get(PolicyName name) {
    return rows.get(key(name.value()), PolicyCodec::read)
        .or(() -> Optional.of(Policy.DEFAULT).filter(builtIn -> builtIn.name().equals(name)));
  }

  /** Lists the stored policies whose names start with a prefix and follow {@code after}. */
  public Page<Policy> list(String prefix, String after) {
    return rows.page(
        key(prefix),
        Comparators.max(key(prefix), Rows.successor(key(after))),
        Page.MAX_ITEMS,
        (name, row) -> Rows.parse(row, PolicyCodec::read));
  }

  /** Lists the names of the stored policies that follow {@code after}. */
  public Page<String> names(String after) {
    return rows.page(
        POLICIES, Rows.successor(key(after)), Page.MAX_ITEMS, (name, row) -> Rows.string(name));
  }

  long bytes() {
    return rows.counter(SIZE);
  }

  void put(Policy policy) {
    rows.putCounted(
        key(policy.name().value()), PolicyCodec.write(new ByteWriter(), policy).toBytes(), SIZE);
  }

  void remove(PolicyName name) {
    rows.removeCounted(key(name.value()), SIZE);
  }

  private static Bytes key(String name) {
    return POLICIES.concat(Bytes.utf8(name));
  }
}
