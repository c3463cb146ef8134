// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.Result.Done;
import io.pawl.domain.access.AccessChange;
import io.pawl.domain.access.AccessChange.Allow;
import io.pawl.domain.access.AccessChange.CreateToken;
import io.pawl.domain.access.AccessChange.Deny;
import io.pawl.domain.access.AccessChange.RemoveRules;
import io.pawl.domain.access.AccessChange.Restore;
import io.pawl.domain.access.AccessChange.RevokeToken;
import io.pawl.domain.access.Grants;
import io.pawl.domain.fault.RefusalCode;

/** Applies changes to tokens and access rules. */
final class AccessRules {
  private AccessRules() {}

  static StoredResult decide(State state, AccessChange change, long revision) {
    if (change instanceof CreateToken create) {
      create.evicted().forEach(state.access()::removeToken);
      state.access().putToken(create.token());
    } else if (change instanceof RevokeToken revoke) {
      if (state.access().token(revoke.digest()).isEmpty()) {
        return Refusal.of(RefusalCode.TOKEN_UNKNOWN);
      }
      state.access().removeToken(revoke.digest());
    } else if (change instanceof Allow allow) {
      Grants after = state.access().grants(allow.principal()).with(allow.rule());
      if (after.rules().size() > Grants.MAX_RULES) {
        return Refusal.rulesFull(allow, Grants.MAX_RULES);
      }
      state.access().putGrants(allow.principal(), after, revision);
    } else if (change instanceof RemoveRules remove) {
      Grants before = state.access().grants(remove.principal());
      Grants after = before.without(remove.prefix());
      if (after.equals(before)) {
        return Refusal.ruleUnknown(remove);
      }
      state.access().putGrants(remove.principal(), after, revision);
    } else if (change instanceof Deny deny) {
      state.access().putGrants(deny.principal(), Grants.DENIED, revision);
    } else if (change instanceof Restore restore) {
      state
          .access()
          .putGrants(
              restore.principal(),
              new Grants(false, state.access().grants(restore.principal()).rules()),
              revision);
    } else {
      throw new AssertionError(change.getClass());
    }
    return new Done(revision, 0);
  }
}
