// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.pipeline;

import io.pawl.domain.Guard;
import io.pawl.domain.State;
import io.pawl.domain.access.Grants;
import io.pawl.domain.access.Permission;
import io.pawl.domain.access.Policy;
import io.pawl.domain.access.Principal;
import io.pawl.domain.access.Token;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import java.util.List;
import java.util.Optional;

/** The principal and the permissions of one request, as of the last time they were checked. */
final class Authorization {
  private final Authenticator authenticator;
  private final Caller caller;
  private final List<Permission> required;

  private Principal principal = Principal.ANONYMOUS;
  private Optional<Token> token = Optional.empty();
  private Optional<Guard> guard = Optional.empty();
  private Optional<Fault> denial = Optional.empty();

  Authorization(Authenticator authenticator, Caller caller, List<Permission> required) {
    this.authenticator = authenticator;
    this.caller = caller;
    this.required = required;
  }

  /** Checks the request against a state. Throws a {@link Fault} if it is denied. */
  void check(State state, long now) {
    try {
      authenticate(state, now);
      guard = Optional.of(authorize(state, now));
      denial = Optional.empty();
    } catch (Fault fault) {
      // A public operation only wants the principal for the audit log.
      if (!required.stream().allMatch(Permission.PUBLIC::equals)) {
        throw deny(fault);
      }
    }
  }

  /** Denies a caller that no state could authenticate, so that it costs no read barrier. */
  void checkConnection(long now) {
    try {
      if (caller.token().isEmpty()) {
        principal = authenticator.byConnection(caller, now);
      }
    } catch (Fault fault) {
      throw deny(fault);
    }
  }

  /** A token takes precedence over the connection's certificate. */
  private void authenticate(State state, long now) {
    token = caller.token().map(digest -> authenticator.byToken(digest, state, now));
    principal =
        token
            .map(valid -> Principal.client(valid.principal(), valid.operator()))
            .orElseGet(() -> authenticator.byConnection(caller, now));
  }

  private Guard authorize(State state, long now) {
    if (!principal.isClient()) {
      requirePermissions(Grants.NONE);
      return Guard.NONE;
    }
    // Read before the rules: if they change in between, the guard is stale rather than wrong.
    long rulesVersion = state.access().rulesVersion();
    requirePermissions(state.access().grants(principal.name()));
    return token.isPresent()
        ? new Guard.ByToken(rulesVersion, token.get().digest(), now)
        : new Guard.ByCertificate(rulesVersion);
  }

  private void requirePermissions(Grants grants) {
    for (Permission permission : required) {
      if (!Policy.permits(principal, grants, permission)) {
        throw new Fault(
            Sentinel.NOT_PERMITTED, Policy.explainDenial(principal, grants, permission));
      }
    }
  }

  private Fault deny(Fault reason) {
    denial = Optional.of(reason);
    return reason;
  }

  Principal principal() {
    return principal;
  }

  Optional<Token> token() {
    return token;
  }

  /** What the last successful check relied on. */
  Guard guard() {
    return guard.orElseThrow();
  }

  /** Why the last check failed, if it did. */
  Optional<Fault> denial() {
    return denial;
  }
}
