// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.policy;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import java.util.Set;

/** One {@code path} block of a policy. */
public record Rule(PathPattern pattern, Set<Capability> capabilities) {
  public Rule {
    capabilities = Sets.immutableEnumSet(capabilities);
  }

  public static Rule of(String pattern, Capability... capabilities) {
    return new Rule(new PathPattern(pattern), ImmutableSet.copyOf(capabilities));
  }

  /** The rule in HCL. */
  @Override
  public String toString() {
    return "path \"%s\" { capabilities = [%s] }"
        .formatted(
            pattern.text().replace("\\", "\\\\").replace("\"", "\\\""),
            capabilities.stream().map(each -> "\"" + each + "\"").collect(joining(", ")));
  }
}
