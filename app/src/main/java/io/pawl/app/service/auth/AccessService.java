// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.auth;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.app.pipeline.Context;
import io.pawl.app.pipeline.Operation;
import io.pawl.domain.Command;
import io.pawl.domain.Page;
import io.pawl.domain.Result;
import io.pawl.domain.Result.Done;
import io.pawl.domain.access.AccessChange;
import io.pawl.domain.access.Grants;
import io.pawl.domain.access.Permission;
import io.pawl.domain.access.Rule;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Changes and lists the access rules. A change takes effect on every member at once. */
public final class AccessService {

  /** Lists the rules of the principals that have any and follow {@code after}. */
  public Operation<Page<Map.Entry<String, Grants>>> list(String after) {
    return Operation.read(
            "access.list",
            Permission.OPERATOR,
            context -> context.blocking(() -> context.state().access().grantsAfter(after)))
        .evenIfAuditFails();
  }

  public Operation<Done> allow(String principal, Rule rule) {
    return change("access.allow", new AccessChange.Allow(principal, rule))
        .withResources(principal, rule.level().toString(), rule.prefix());
  }

  /** Removes a principal's rules for exactly this prefix, which may be empty. */
  public Operation<Done> remove(String principal, String prefix) {
    return change("access.remove", new AccessChange.RemoveRules(principal, prefix))
        .withResources(principal, prefix)
        .evenIfAuditFails();
  }

  /** Revokes all of a principal's permissions. */
  public Operation<Done> deny(String principal) {
    AccessChange change = new AccessChange.Deny(principal);
    return Operation.write(
            "access.deny",
            Permission.OPERATOR,
            context -> {
              checkArgument(
                  !principal.equals(context.principal().name()),
                  "%s would lock itself out. Ask another operator.",
                  principal);
              return propose(change, context);
            })
        .withResources(principal)
        .evenIfAuditFails();
  }

  /** Lifts a denial. */
  public Operation<Done> restore(String principal) {
    return change("access.restore", new AccessChange.Restore(principal)).withResources(principal);
  }

  private static Operation<Done> change(String operation, AccessChange change) {
    return Operation.write(operation, Permission.OPERATOR, context -> propose(change, context));
  }

  private static CompletableFuture<Done> propose(AccessChange change, Context context) {
    return context.propose(new Command.ChangeAccess(change)).thenApply(Result::orThrow);
  }
}
