// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import static com.google.common.base.Preconditions.checkState;

import io.pawl.secrets.server.state.policy.Permission;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Everything about an {@link Operation} except its body: what authorization and auditing see. */
record OperationSpec(
    String name, List<Permission> permissions, List<String> resources, Set<Trait> traits) {

  enum Trait {
    WRITES,
    MAY_WRITE,
    BARRIER_FIRST,
    LOCAL,
    TRUSTS_OWN_CLOCK,
    AUDIT_ONLY_IF_DENIED,
    REFUSES,
    OUTLASTS_AUDIT_LOG,
    OUTLASTS_AUDIT_SHARE,
    CERTIFICATE_ONLY,
    IGNORES_IDEMPOTENCY_KEY,
    LOGIN
  }

  OperationSpec {
    checkState(!permissions.isEmpty(), "%s has no permission.", name);
  }

  OperationSpec requiring(Permission permission) {
    List<Permission> all = Stream.concat(permissions.stream(), Stream.of(permission)).toList();
    return new OperationSpec(name, all, resources, traits);
  }

  OperationSpec withResources(List<String> names) {
    return new OperationSpec(name, permissions, names, traits);
  }

  OperationSpec with(Trait trait) {
    Set<Trait> more = EnumSet.of(trait);
    more.addAll(traits);
    return new OperationSpec(name, permissions, resources, more);
  }

  boolean is(Trait trait) {
    return traits.contains(trait);
  }

  boolean writes() {
    return is(Trait.WRITES);
  }

  boolean hasEffects() {
    return writes() || is(Trait.MAY_WRITE);
  }
}
