// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.Result.Done;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.login.AppRoleBinding;
import io.pawl.domain.login.LoginChange;
import io.pawl.domain.value.ValueChange;
import java.util.List;

/**
 * Applies changes to roles and login configurations. Each one moves the rules version, so a login
 * that was verified against the old rule gets no token after the change.
 */
final class LoginRules {
  private LoginRules() {}

  static StoredResult decide(State state, LoginChange change, long revision) {
    LoginTable logins = state.logins();
    if (change instanceof LoginChange.PutRole put) {
      if (isRoleIdTaken(logins, put)) {
        return Refusal.of(RefusalCode.ROLE_ID_IN_USE);
      }
      logins.put(put.mountId(), put.role());
    } else if (change instanceof LoginChange.DeleteRole delete) {
      logins.remove(delete.mountId(), delete.name());
    } else if (configure(state, (LoginChange.Configure) change, revision)
        instanceof Refusal refusal) {
      return refusal;
    }

    if (logins.bytes() > LoginTable.MAX_BYTES) {
      return Refusal.of(RefusalCode.ROLES_FULL, LoginTable.MAX_BYTES);
    }
    state.putRulesVersion(revision);
    return new Done(revision, 0);
  }

  private static StoredResult configure(State state, LoginChange.Configure change, long revision) {
    long mountId = change.mountId();
    state
        .logins()
        .config(mountId)
        .flatMap(old -> old.secretName(mountId))
        .ifPresent(state.values()::purge);
    state.logins().put(mountId, change.config());
    return change
        .config()
        .secretName(mountId)
        .map(
            name ->
                new ValueChange.Put(
                    name, ValueChange.Condition.NONE, "", change.secret().orElseThrow()))
        .map(put -> ValueRules.write(state, new Command.Write(/* at= */ 0, List.of(put)), revision))
        .orElse(new Done(revision, 0));
  }

  private static boolean isRoleIdTaken(LoginTable logins, LoginChange.PutRole put) {
    return put.role().binding() instanceof AppRoleBinding binding
        && logins
            .roleWithId(put.mountId(), binding.roleId())
            .filter(owner -> !owner.name().equals(put.role().name()))
            .isPresent();
  }
}
