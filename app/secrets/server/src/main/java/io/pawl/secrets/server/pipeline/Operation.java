// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Extension.Guard;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.Result.Done;
import io.pawl.secrets.server.pipeline.OperationSpec.Trait;
import io.pawl.secrets.server.state.policy.Permission;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * A use case, together with the permissions it requires. It does nothing until the {@link Pipeline}
 * runs it. The pipeline may run the body more than once, so the body must be safe to retry.
 */
public final class Operation<T> {
  private final OperationSpec spec;
  private final Body<Execution, T> body;

  /** The work of an operation. It must not block, and refuses by failing with a {@link Fault}. */
  @FunctionalInterface
  public interface Body<C, T> {
    CompletableFuture<T> run(C context);
  }

  /**
   * How a {@linkplain Operation#readModifyWrite read-modify-write} ended.
   *
   * @param command what this attempt derived. Empty if it found the result of an earlier attempt
   *     instead
   */
  public record Decided<C extends Command>(Result result, Optional<C> command) {
    public Result.Done orThrow() {
      return result.orThrow();
    }
  }

  private Operation(OperationSpec spec, Body<Execution, T> body) {
    this.spec = spec;
    this.body = body;
  }

  static <T> Operation<T> of(
      String name, List<Permission> permissions, Set<Trait> traits, Body<Execution, T> body) {
    return new Operation<>(
        new OperationSpec(name, List.copyOf(permissions), List.of(), traits), body);
  }

  private static <C, T> Body<Execution, T> in(Function<Execution, C> context, Body<C, T> body) {
    return execution -> body.run(context.apply(execution));
  }

  /** A linearizable read. It is authorized and run after a read barrier. */
  public static <T> Operation<T> read(
      String name, Permission permission, Body<Context.Read, T> body) {
    return of(
        name, List.of(permission), EnumSet.of(Trait.BARRIER_FIRST), in(Context.Read::new, body));
  }

  /** A read whose result keeps producing data, and must authorize each part of it. */
  public static <T> Operation<T> stream(
      String name, Permission permission, Body<Context.Stream, T> body) {
    return of(
        name, List.of(permission), EnumSet.of(Trait.BARRIER_FIRST), in(Context.Stream::new, body));
  }

  /**
   * A write that proposes without depending on what this member has applied. It skips the read
   * barrier, because the proposal's {@link Guard} detects a stale authorization.
   */
  public static <T> Operation<T> write(
      String name, Permission permission, Body<Context.Write, T> body) {
    return write(name, List.of(permission), body);
  }

  /** A {@linkplain #write(String, Permission, Body) write} that requires several permissions. */
  public static <T> Operation<T> write(
      String name, List<Permission> permissions, Body<Context.Write, T> body) {
    return of(name, permissions, EnumSet.of(Trait.WRITES), in(Context.Write::new, body));
  }

  /** A write that only proposes a command, and fails if that is refused. */
  public static Operation<Done> proposing(String name, Permission permission, Command command) {
    return write(name, permission, context -> context.proposeOrFail(command));
  }

  /**
   * A write that starts with a read barrier, because it acts outside the log or reads state that it
   * does not change.
   */
  public static <T> Operation<T> readThenWrite(
      String name, Permission permission, Body<Context.Write, T> body) {
    return write(name, permission, body).afterBarrier();
  }

  /**
   * A write that changes what it reads. After a read barrier, the body returns a command or
   * refuses, and the pipeline proposes. The body need not consider retries: the result of an
   * earlier attempt takes precedence over whatever it concludes.
   */
  public static <C extends Command> Operation<Decided<C>> readModifyWrite(
      String name, Permission permission, Body<Context.Read, C> modify) {
    return readModifyWrite(name, permission, Set.of(), modify);
  }

  /** A read-modify-write that starts over if its command is refused with one of the conflicts. */
  public static <C extends Command> Operation<Decided<C>> readModifyWrite(
      String name, Permission permission, Set<Sentinel> conflicts, Body<Context.Read, C> modify) {
    return readThenWrite(
        name,
        permission,
        context -> new ReadModifyWrite<>(context.execution, conflicts, modify).run(0));
  }

  /** Continues a {@link #readThenWrite} as a read-modify-write. */
  public static <C extends Command> CompletableFuture<Decided<C>> modify(
      Context.Write context, Body<Context.Read, C> modify) {
    return new ReadModifyWrite<>(context.execution, Set.of(), modify).run(0);
  }

  /**
   * A write that proposes only if the body finds something to remove. The result is empty if there
   * is nothing, unless an earlier attempt removed it.
   */
  public static Operation<Optional<Done>> removal(
      String name, Permission permission, Body<Context.Read, Optional<Command>> find) {
    return readThenWrite(
        name,
        permission,
        context ->
            find.run(context)
                .thenCompose(
                    command ->
                        command.isPresent()
                            ? context.propose(command.get()).thenApply(Optional::of)
                            : completedFuture(context.execution.earlierResult(0)))
                .thenApply(result -> result.map(Result::orThrow)));
  }

  /**
   * Exchanges a credential in the request for a token. It ignores a bearer token and an idempotency
   * key, and counts as an unauthenticated request until its body calls {@link
   * Context.Login#loggedIn}. Like any write, it skips the read barrier.
   */
  public static <T> Operation<T> login(String name, Body<Context.Login, T> body) {
    return of(
        name,
        List.of(Permission.PUBLIC),
        EnumSet.of(
            Trait.WRITES, Trait.CERTIFICATE_ONLY, Trait.IGNORES_IDEMPOTENCY_KEY, Trait.LOGIN),
        in(Context.Login::new, body));
  }

  /** A read that works without a quorum. It is authorized against this member's own state. */
  public static <T> Operation<T> localRead(
      String name, Permission permission, Body<Context.Read, T> body) {
    return of(name, List.of(permission), EnumSet.of(Trait.LOCAL), in(Context.Read::new, body));
  }

  /** A write that works without a quorum. It is authorized against this member's own state. */
  public static <T> Operation<T> localWrite(
      String name, Permission permission, Body<Context.Local, T> body) {
    return of(
        name,
        List.of(permission),
        EnumSet.of(Trait.WRITES, Trait.LOCAL),
        in(Context.Local::new, body));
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
        execution -> failedFuture(reason));
  }

  /** Like {@link #refused}, for a refusal that a lagging member could get wrong. */
  public static <T> Operation<T> refusedAfterBarrier(Permission permission, Fault reason) {
    return of(
        "refused",
        List.of(permission),
        EnumSet.of(Trait.BARRIER_FIRST, Trait.REFUSES),
        execution -> failedFuture(reason));
  }

  /** Requires a further permission. */
  public Operation<T> requiring(Permission permission) {
    return new Operation<>(spec.requiring(permission), body);
  }

  /**
   * Names what the operation concerns, for the audit log. The names also scope the idempotency key.
   */
  public Operation<T> withResources(String... names) {
    return withResources(List.of(names));
  }

  public Operation<T> withResources(List<String> names) {
    return new Operation<>(spec.withResources(List.copyOf(names)), body);
  }

  /** Starts a write with a read barrier, because its guard cannot undo what it does first. */
  public Operation<T> afterBarrier() {
    return with(Trait.BARRIER_FIRST);
  }

  /** Starts every attempt with a step that may commit what the body depends on, even in a read. */
  public <P> Operation<T> withPrerequisite(Body<Context.Prerequisite, P> step) {
    return new Operation<>(
        spec.with(Trait.MAY_WRITE),
        execution ->
            step.run(new Context.Prerequisite(execution)).thenCompose(done -> run(execution)));
  }

  /**
   * Makes a client's retry a new request, because the response cannot be replayed: it may hold a
   * secret that is never stored. The pipeline's own retries still take effect at most once.
   */
  public Operation<T> ignoringIdempotencyKey() {
    return with(Trait.IGNORES_IDEMPOTENCY_KEY);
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

  /**
   * Marks a write that only gives up the caller's own access. It runs even if the caller has used
   * up its share of the audit log, and is then counted like a rejection instead of being logged.
   */
  public Operation<T> evenIfThrottled() {
    return with(Trait.OUTLASTS_AUDIT_SHARE);
  }

  /** Ignores a bearer token, so that only the client certificate counts. */
  public Operation<T> certificateOnly() {
    return with(Trait.CERTIFICATE_ONLY);
  }

  /** Marks a step of joining, which a disputed clock must not prevent (ADR 0072). */
  public Operation<T> trustingOwnClock() {
    return with(Trait.TRUSTS_OWN_CLOCK);
  }

  /** Transforms the result, typically into a response. */
  public <R> Operation<R> map(Function<? super T, R> mapper) {
    return new Operation<>(spec, execution -> run(execution).thenApply(mapper));
  }

  /** Like {@link #map}, for a transformation that depends on the state or the caller. */
  public <R> Operation<R> mapInContext(BiFunction<? super T, Context.Read, R> mapper) {
    return new Operation<>(
        spec,
        execution ->
            run(execution).thenApply(value -> mapper.apply(value, new Context.Read(execution))));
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

  CompletableFuture<T> run(Execution execution) {
    return body.run(execution);
  }

  private Operation<T> with(Trait trait) {
    return new Operation<>(spec.with(trait), body);
  }
}
