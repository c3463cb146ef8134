// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.Result.Done;
import io.pawl.domain.access.AccessChange;
import io.pawl.domain.access.AccessChange.Allow;
import io.pawl.domain.access.AccessChange.Create;
import io.pawl.domain.access.AccessChange.Deny;
import io.pawl.domain.access.AccessChange.Remove;
import io.pawl.domain.access.AccessChange.Restore;
import io.pawl.domain.access.AccessChange.Revoke;
import io.pawl.domain.access.Rights;
import io.pawl.domain.fault.RefusalCode;

/** Applies changes to tokens and access rules. */
final class AccessRules {
  private AccessRules() {}

  static StoredResult decide(State state, AccessChange change, long revision) {
    if (change instanceof Create create) {
      create.replaced().forEach(state.access()::removeToken);
      state.access().putToken(create.token());
    } else if (change instanceof Revoke revoke) {
      if (state.access().token(revoke.digest()).isEmpty()) {
        return Refusal.of(RefusalCode.TOKEN_UNKNOWN);
      }
      state.access().removeToken(revoke.digest());
    } else if (change instanceof Allow allow) {
      Rights after = state.access().grants(allow.name()).with(allow.rule());
      if (after.rules().size() > Rights.RULES_MAX) {
        return Refusal.rulesFull(allow, Rights.RULES_MAX);
      }
      state.access().putGrants(allow.name(), after, revision);
    } else if (change instanceof Remove remove) {
      Rights before = state.access().grants(remove.name());
      Rights after = before.without(remove.prefix());
      if (after.equals(before)) {
        return Refusal.ruleUnknown(remove);
      }
      state.access().putGrants(remove.name(), after, revision);
    } else if (change instanceof Deny deny) {
      state.access().putGrants(deny.name(), Rights.DENIED, revision);
    } else if (change instanceof Restore restore) {
      state
          .access()
          .putGrants(
              restore.name(),
              new Rights(false, state.access().grants(restore.name()).rules()),
              revision);
    }
    return new Done(revision, 0);
  }
}
