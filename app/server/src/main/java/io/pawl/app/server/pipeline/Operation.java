// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.pipeline;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.pawl.app.server.pipeline.OperationSpec.Trait;
import io.pawl.app.server.state.policy.Permission;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.Guard;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A use case, together with the permissions it requires. It does nothing until the {@link Pipeline}
 * runs it. The pipeline may run the body more than once, so the body must be safe to retry.
 */
public final class Operation<T> {
  private final OperationSpec spec;
  private final Body<T> body;

  /** The work of an operation. It must not block, and refuses by failing with a {@link Fault}. */
  @FunctionalInterface
  public interface Body<T> {
    CompletableFuture<T> run(Context context);
  }

  private Operation(OperationSpec spec, Body<T> body) {
    this.spec = spec;
    this.body = body;
  }

  static <T> Operation<T> of(
      String name, List<Permission> permissions, Set<Trait> traits, Body<T> body) {
    return new Operation<>(
        new OperationSpec(name, List.copyOf(permissions), List.of(), traits), body);
  }

  /** A linearizable read. It is authorized and run after a read barrier. */
  public static <T> Operation<T> read(String name, Permission permission, Body<T> body) {
    return of(name, List.of(permission), EnumSet.of(Trait.BARRIER_FIRST), body);
  }

  /**
   * A write that proposes without depending on what this member has applied. It skips the read
   * barrier, because the proposal's {@link Guard} detects a stale authorization.
   */
  public static <T> Operation<T> write(String name, Permission permission, Body<T> body) {
    return write(name, List.of(permission), body);
  }

  /** A {@linkplain #write(String, Permission, Body) write} that requires several permissions. */
  public static <T> Operation<T> write(String name, List<Permission> permissions, Body<T> body) {
    return of(name, permissions, EnumSet.of(Trait.WRITES), body);
  }

  /** A write that reads the state first or acts outside the log. It starts with a read barrier. */
  public static <T> Operation<T> readThenWrite(String name, Permission permission, Body<T> body) {
    return of(name, List.of(permission), EnumSet.of(Trait.WRITES, Trait.BARRIER_FIRST), body);
  }

  /**
   * Exchanges a credential in the request for a token. It ignores a bearer token, and counts as an
   * unauthenticated request until its body calls {@link Context#loggedIn}. Like any write, it skips
   * the read barrier.
   */
  public static <T> Operation<T> login(String name, Body<T> body) {
    return of(
        name,
        List.of(Permission.PUBLIC),
        EnumSet.of(Trait.WRITES, Trait.CERTIFICATE_ONLY, Trait.LOGIN),
        body);
  }

  /** A read that works without a quorum. It is authorized against this member's own state. */
  public static <T> Operation<T> localRead(String name, Permission permission, Body<T> body) {
    return of(name, List.of(permission), EnumSet.of(Trait.LOCAL), body);
  }

  /** A write that works without a quorum. It is authorized against this member's own state. */
  public static <T> Operation<T> localWrite(String name, Permission permission, Body<T> body) {
    return of(name, List.of(permission), EnumSet.of(Trait.WRITES, Trait.LOCAL), body);
  }

  /**
   * Refuses a request that is malformed or matches no route, so that it is audited and measured
   * like any other.
   */
  public static <T> Operation<T> refused(Permission permission, Fault reason) {
    return of(
        "refused",
        List.of(permission),
        EnumSet.of(Trait.LOCAL, Trait.REFUSES),
        context -> failedFuture(reason));
  }

  /** Like {@link #refused}, for a refusal that a lagging member could get wrong. */
  public static <T> Operation<T> refusedAfterBarrier(Permission permission, Fault reason) {
    return of(
        "refused",
        List.of(permission),
        EnumSet.of(Trait.BARRIER_FIRST, Trait.REFUSES),
        context -> failedFuture(reason));
  }

  /** Requires a further permission. */
  public Operation<T> requiring(Permission permission) {
    return new Operation<>(spec.requiring(permission), body);
  }

  /**
   * Names what the operation concerns, for the audit log. The names also scope the idempotency key.
   */
  public Operation<T> withResources(String... names) {
    return new Operation<>(spec.withResources(List.of(names)), body);
  }

  /** Starts a write with a read barrier, because its guard cannot undo what it does first. */
  public Operation<T> afterBarrier() {
    return with(Trait.BARRIER_FIRST);
  }

  /** Marks an operation that may {@linkplain Context#commitPrerequisite commit a prerequisite}. */
  public Operation<T> mayWrite() {
    return with(Trait.MAY_WRITE);
  }

  /** Marks monitoring and cluster traffic, which is only audited when it is denied. */
  public Operation<T> auditOnlyIfDenied() {
    return with(Trait.AUDIT_ONLY_IF_DENIED);
  }

  /**
   * Marks what an operator needs in order to revoke access. If the audit log cannot be written, the
   * operation runs anyway, and its records go to the server log.
   */
  public Operation<T> evenIfAuditFails() {
    return with(Trait.OUTLASTS_AUDIT_LOG);
  }

  /** Ignores a bearer token, so that only the client certificate counts. */
  public Operation<T> certificateOnly() {
    return with(Trait.CERTIFICATE_ONLY);
  }

  /** Transforms the result, typically into a response. */
  public <R> Operation<R> map(Function<? super T, R> mapper) {
    return new Operation<>(spec, context -> body.run(context).thenApply(mapper));
  }

  /** Whether it could change anything. */
  public boolean hasEffects() {
    return spec.hasEffects();
  }

  public boolean writes() {
    return spec.writes();
  }

  public boolean isLogin() {
    return is(Trait.LOGIN);
  }

  boolean is(Trait trait) {
    return spec.is(trait);
  }

  OperationSpec spec() {
    return spec;
  }

  CompletableFuture<T> run(Context context) {
    return body.run(context);
  }

  private Operation<T> with(Trait trait) {
    return new Operation<>(spec.with(trait), body);
  }
}
