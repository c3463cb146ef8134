// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static io.pawl.secrets.features.TestFeatures.CATALOG;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Longs;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.PolicyTable;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Specifies the stored policies. What they permit is not the state machine's concern. */
final class PoliciesModel {
  private final SortedMap<String, Policy> policies = new TreeMap<>();

  Optional<Policy> stored(String name) {
    return Optional.ofNullable(policies.get(name));
  }

  void put(Policy policy) {
    policies.put(policy.name().value(), policy);
  }

  void delete(PolicyName name) {
    policies.remove(name.value());
  }

  void verify(OrderedBytes rows) {
    State state = CATALOG.state(rows);
    assertThat(
            PolicyTable.names(state)
                .map(name -> PolicyTable.get(state, new PolicyName(name)).orElseThrow())
                .toList())
        .as("policies")
        .isEqualTo(List.copyOf(policies.values()));
    assertThat(PolicyTable.get(state, PolicyName.DEFAULT))
        .as("default policy")
        .contains(policies.getOrDefault("default", Policy.DEFAULT));

    long size =
        Tables.rows(rows, "!policy|").entrySet().stream()
            .mapToLong(row -> row.getKey().length() + row.getValue().length())
            .sum();
    assertThat(
            rows.get(Bytes.utf8("!policy-bytes"))
                .map(row -> Longs.fromByteArray(row.toArray()))
                .orElse(0L))
        .as("size of the policies")
        .isEqualTo(size);
  }
}
