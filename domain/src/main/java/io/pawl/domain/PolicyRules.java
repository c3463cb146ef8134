// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.Result.Done;
import io.pawl.domain.access.Policy;
import io.pawl.domain.access.PolicyName;
import io.pawl.domain.fault.RefusalCode;

/** Applies changes to policies. */
final class PolicyRules {
  private PolicyRules() {}

  static StoredResult put(State state, Policy policy, long revision) {
    long before = state.policies().bytes();
    state.policies().put(policy);
    // Suspending a principal must always be possible, and only operators can do it.
    if (state.policies().bytes() > Math.max(before, PolicyTable.MAX_BYTES)
        && !policy.suspendsOwner()) {
      return Refusal.of(RefusalCode.POLICIES_FULL, PolicyTable.MAX_BYTES);
    }
    state.putRulesVersion(revision);
    return new Done(revision, 0);
  }

  static StoredResult delete(State state, PolicyName name, long revision) {
    state.policies().remove(name);
    state.putRulesVersion(revision);
    return new Done(revision, 0);
  }
}
