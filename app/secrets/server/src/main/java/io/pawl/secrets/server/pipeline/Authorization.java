// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import io.pawl.core.internal.replica.clock.ClockReading;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.machine.Extension.Guard;
import io.pawl.domain.machine.State;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.server.state.access.AccessGuard;
import io.pawl.secrets.server.state.access.Premise;
import io.pawl.secrets.server.state.policy.Acl;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.policy.Principal;
import io.pawl.secrets.server.state.token.Token;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The principal and the permissions of one request, as of the last time they were checked. */
final class Authorization {
  private static final Acl NO_POLICIES = new Acl(List.of());

  private final Authenticator authenticator;
  private final AclCache acls;
  private final Caller presented;

  private Principal principal = Principal.ANONYMOUS;
  private Optional<Token> token = Optional.empty();
  private Optional<Identity> identity = Optional.empty();
  private Acl acl = NO_POLICIES;
  private Optional<Fault> denial = Optional.empty();

  /** The latest time that it may have been, so that the guard holds for no expired token. */
  private long checkedAt;

  /** The rules that the request has relied on, in the last check or since. */
  private final Set<Premise> premises = new LinkedHashSet<>();

  private boolean hasSpentUse;

  Authorization(Authenticator authenticator, AclCache acls, Caller presented) {
    this.authenticator = authenticator;
    this.acls = acls;
    this.presented = presented;
  }

  /** Checks an operation against a state. Throws a {@link Fault} if it is denied. */
  void check(OperationSpec operation, State state, ClockReading time) {
    denial = Optional.empty();
    token = Optional.empty();
    premises.clear();
    checkedAt = time.latest();
    try {
      authenticate(callerOf(operation), state, time);
      operation.permissions().forEach(this::require);
    } catch (Fault fault) {
      // A public operation proceeds anyway. It only needs the principal for the audit log.
      if (!isPublic(operation)) {
        throw deny(fault);
      }
    }
  }

  /** Denies a caller that no state could authenticate, so that it costs no read barrier. */
  void checkConnection(OperationSpec operation, ClockReading time) {
    Caller caller = callerOf(operation);
    try {
      if (caller.token().isEmpty() && !isPublic(operation)) {
        principal = authenticator.byConnection(caller, time);
      }
    } catch (Fault fault) {
      throw deny(fault);
    }
  }

  /** Acts for the identity that a login has established. */
  void logIn(Identity established, State state) {
    become(established, state);
    requireAlso(Permission.CLIENT);
  }

  /** Extends the last check by one permission. */
  void requireAlso(Permission permission) {
    try {
      require(permission);
    } catch (Fault fault) {
      throw deny(fault);
    }
  }

  private static boolean isPublic(OperationSpec operation) {
    return operation.permissions().stream().allMatch(Permission.PUBLIC::equals);
  }

  private Caller callerOf(OperationSpec operation) {
    return operation.is(OperationSpec.Trait.CERTIFICATE_ONLY)
        ? presented.withoutToken()
        : presented;
  }

  /** A token takes precedence over the connection's certificate. */
  private void authenticate(Caller caller, State state, ClockReading time) {
    if (caller.token().isPresent()) {
      Token valid = authenticator.byToken(caller.token().get(), state, time);
      if (valid.hasUseLimit()) {
        time.requireTrusted(); // The last use sets the token's expiry.
      }
      token = Optional.of(valid);
      become(valid.identity(), state);
      if (valid.hasUseLimit() && !hasSpentUse) {
        // The pipeline catches this, commits a use if any are left, and authenticates again.
        throw AccessError.TOKEN_UNKNOWN.fault("The token has been used up.");
      }
      return;
    }
    principal = authenticator.byConnection(caller, time);
    if (principal.isClient()) {
      become(authenticator.identityOf(principal.name()), state);
    } else {
      identity = Optional.empty();
      acl = principal.equals(Principal.UNRESTRICTED) ? Acl.ROOT : NO_POLICIES;
    }
  }

  private void become(Identity client, State state) {
    identity = Optional.of(client);
    AclCache.Entry policies = acls.get(client, state);
    acl = policies.acl();
    principal = client.principal(acl);
    premises.addAll(policies.premises());
  }

  boolean permits(Permission permission) {
    return permission.isGrantedTo(principal, acl);
  }

  private void require(Permission permission) {
    if (!permits(permission)) {
      throw RequestError.NOT_PERMITTED.fault("%s %s.", principal.name(), lack(permission));
    }
  }

  private String lack(Permission permission) {
    if (acl.isSuspended()) {
      return "lost all its permissions to `pawl deny`";
    }
    return principal.kind() == Principal.Kind.MEMBER
        ? "presented a member certificate, which only permits its own cluster traffic"
        : permission.requirement();
  }

  private Fault deny(Fault reason) {
    denial = Optional.of(reason);
    return reason;
  }

  /** Whether the last check failed only because the token's uses are counted. */
  boolean owesUse() {
    return denial.isPresent()
        && !hasSpentUse
        && token.filter(valid -> valid.hasUseLimit() && !valid.isUsedUp()).isPresent();
  }

  void useSpent() {
    hasSpentUse = true;
  }

  Principal principal() {
    return principal;
  }

  Optional<Token> token() {
    return token;
  }

  Optional<Identity> identity() {
    return identity;
  }

  /** Adds to what the request's proposals are conditional on, until the next check. */
  void relyOn(Premise premise) {
    premises.add(premise);
  }

  /** What the request has relied on. */
  Guard guard() {
    return new AccessGuard(
        List.copyOf(premises),
        token.map(valid -> new AccessGuard.Bearer(valid.digest(), checkedAt)));
  }

  /** Why the last check failed, if it did. */
  Optional<Fault> denial() {
    return denial;
  }
}
