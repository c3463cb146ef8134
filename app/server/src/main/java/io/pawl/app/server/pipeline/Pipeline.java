// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.pipeline;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.pawl.app.api.error.AccessError;
import io.pawl.app.server.pipeline.OperationSpec.Trait;
import io.pawl.app.server.ports.AuditRecord;
import io.pawl.app.server.state.policy.Permission;
import io.pawl.app.server.state.token.TokenChange;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.log.RequestId;
import io.pawl.domain.log.Result;
import io.pawl.domain.machine.Guard;
import io.pawl.domain.machine.Proposal;
import io.pawl.ports.error.LogError;
import io.pawl.ports.error.StoreError;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs every request on the member that received it: authenticates, authorizes, audits the intent
 * of a write, executes, retries, audits the outcome, and records metrics.
 *
 * <p>A member may lag behind the leader, so nothing that it concludes from its own state is final.
 * A read waits for a barrier first. A write carries a {@link Guard} that is checked when it is
 * applied. A denial or refusal is confirmed by a barrier before it is returned. Only operations
 * that must work without a quorum rely on local state.
 */
public final class Pipeline {
  private static final Logger LOG = LoggerFactory.getLogger(Pipeline.class);
  private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration RETRY_DELAY = Duration.ofMillis(50);

  /** A longer body is only parsed for a caller that is known to have a valid credential. */
  private static final int MAX_UNAUTHENTICATED_BODY_BYTES = 16 << 10;

  private static final Operation<Void> AUTHENTICATION =
      Operation.of(
          "authenticate",
          List.of(Permission.AUTHENTICATED),
          EnumSet.of(Trait.AUDIT_ONLY_IF_DENIED),
          context -> completedFuture(null));

  private final Environment environment;
  private final Queues queues = new Queues();
  private final AclCache acls = new AclCache();

  public Pipeline(Environment environment) {
    this.environment = environment;
  }

  /** Returns whom to charge for a request, before its body has been read. */
  public Account accountOf(Caller caller) {
    return environment
        .authenticator()
        .accountOf(caller, environment.state(), environment.clock().millis());
  }

  /**
   * Runs a request. The future never fails.
   *
   * @param parser selects the operation. It reports a malformed request with a {@link Fault} or an
   *     {@link IllegalArgumentException}
   */
  public <T> CompletableFuture<Outcome<T>> run(
      Request request, Function<MountLookup, Operation<T>> parser) {
    long start = environment.scheduler().nanos();
    Authorization authorization =
        new Authorization(environment.authenticator(), acls, request.caller());
    Context context =
        new Context(
            environment,
            queues,
            request,
            authorization,
            AUTHENTICATION.spec(),
            start + RETRY_TIMEOUT.toNanos());
    boolean mayParse =
        request.length() <= MAX_UNAUTHENTICATED_BODY_BYTES
            || request.caller().certificate().isPresent();
    CompletableFuture<T> result =
        mayParse
            ? execute(context, parser)
            : attempt(context, AUTHENTICATION, false)
                .thenCompose(known -> execute(context, parser));
    return result
        .<Outcome<T>>handle(
            (value, thrown) ->
                thrown == null ? new Outcome.Success<>(value) : failure(context, thrown))
        .thenCompose(outcome -> finish(context, outcome, start));
  }

  /** Audits and counts a request that the server rejected before it could be authorized. */
  public void rejected(String address, Sentinel reason) {
    Instant now = RequestAudit.now(environment);
    AuditRecord record = AuditRecord.of(now, "", address, "refused", reason.name());
    var unused = environment.auditLog().appendRejection(record);
    environment.metrics().record(record.operation(), reason.name(), 0);
  }

  /** Anonymous callers learn nothing from the parser: they are denied before the refusal runs. */
  private static <T> Operation<T> parse(
      Function<MountLookup, Operation<T>> parser, MountLookup mounts) {
    try {
      return parser.apply(mounts);
    } catch (RuntimeException e) {
      return Operation.refused(Permission.AUTHENTICATED, faultOf(e));
    }
  }

  /** Starts over if a mount that the parser relied on turns out to have changed. */
  private <T> CompletableFuture<T> execute(
      Context context, Function<MountLookup, Operation<T>> parser) {
    MountLookup mounts = new MountLookup(context.unguardedState());
    Operation<T> operation = parse(parser, mounts);
    context.select(operation.spec(), mounts);
    return attempt(context, operation, operation.is(Trait.BARRIER_FIRST))
        .exceptionallyCompose(
            thrown ->
                faultOf(thrown).sentinel() == AccessError.MOUNT_CHANGED
                        && !context.isOverdue()
                        && !context.attempts().mayHaveTakenEffect()
                    ? execute(context, parser)
                    : failedFuture(thrown));
  }

  private <T> CompletableFuture<T> attempt(
      Context context, Operation<T> operation, boolean withBarrier) {
    return authorize(context, withBarrier)
        .thenRun(context::requireClient)
        .thenCompose(authorized -> context.auditIntent())
        .thenCompose(audited -> operation.run(context))
        .thenCompose(value -> verify(context, operation, value))
        .exceptionallyCompose(thrown -> retry(context, operation, faultOf(thrown)));
  }

  private static CompletableFuture<Void> authorize(Context context, boolean withBarrier) {
    try {
      if (withBarrier) {
        context.authorization().checkConnection(context.operation(), context.now());
        return context.barrier();
      }
      context.authorize();
      return completedFuture(null);
    } catch (RuntimeException e) {
      return failedFuture(e);
    }
  }

  /** Checks that the authorization still held when the result was produced. */
  private static <T> CompletableFuture<T> verify(Context context, Operation<T> operation, T value) {
    if (operation.is(Trait.LOCAL)) {
      return completedFuture(value);
    }
    if (!operation.writes()) {
      // The state kept advancing, so the read may have seen a write that followed a revocation.
      context.authorize();
    } else if (!context.attempts().isConfirmed()) {
      return context.barrier().thenApply(confirmed -> value);
    }
    return completedFuture(value);
  }

  private <T> CompletableFuture<T> retry(Context context, Operation<T> operation, Fault fault) {
    if (context.isOverdue() || fault.sentinel() == AccessError.NOT_AUTHENTICATED) {
      return failedFuture(fault);
    }
    if (context.authorization().owesUse()) {
      return spendTokenUse(context)
          .thenCompose(spent -> attempt(context, operation, operation.is(Trait.BARRIER_FIRST)));
    }
    if (operation.is(Trait.LOCAL)) {
      // A denial may be outdated, but without a quorum it stands.
      return context.authorization().denial().isPresent() && !context.attempts().isConfirmed()
          ? context
              .catchUp()
              .thenCompose(
                  isCurrent -> isCurrent ? attempt(context, operation, false) : failedFuture(fault))
          : failedFuture(fault);
    }
    return switch (fault.sentinel().kind().retry()) {
      // After a change of its mount, the request must be routed again first.
      case IMMEDIATELY ->
          fault.sentinel() == AccessError.MOUNT_CHANGED
              ? failedFuture(fault)
              : attempt(context, operation, true);
      case SHORTLY -> retryLater(context, operation);
      case WITH_BACKOFF ->
          context.attempts().mayHaveTakenEffect()
              ? retryLater(context, operation)
              : failedFuture(fault);
      case ELSEWHERE -> failedFuture(fault);
      case NEVER, ONCE_RESOLVED ->
          context.attempts().isConfirmed()
              ? failedFuture(fault)
              : attempt(context, operation, true);
    };
  }

  private <T> CompletableFuture<T> retryLater(Context context, Operation<T> operation) {
    return context.after(RETRY_DELAY).thenCompose(elapsed -> attempt(context, operation, true));
  }

  /** Commits one use of the token. Only the log can decide which requests get the last ones. */
  private CompletableFuture<Void> spendTokenUse(Context context) {
    TokenChange use = new TokenChange.Use(context.token().orElseThrow().digest(), context.now());
    RequestId id = environment.entropy().requestId(context.state().revision());
    return spend(context, new Proposal(id, use));
  }

  private static CompletableFuture<Void> spend(Context context, Proposal use) {
    return context
        .submit(use)
        .thenCompose(
            result -> {
              if (result instanceof Result.Unknown
                  || (result instanceof Result.Refused refused
                      && refused.sentinel() == LogError.NO_LEADER)) {
                return context.isOverdue()
                    ? failedFuture(
                        new Fault(LogError.NO_LEADER, "The use of the token could not be counted."))
                    : context.after(RETRY_DELAY).thenCompose(elapsed -> spend(context, use));
              }
              result.orThrow();
              context.authorization().useSpent();
              return completedFuture(null);
            });
  }

  /** Reports an unknown outcome instead of a refusal if an earlier attempt may have committed. */
  private static <T> Outcome<T> failure(Context context, Throwable thrown) {
    Fault fault = faultOf(thrown);
    if (!context.attempts().mayHaveTakenEffect()) {
      return new Outcome.Failure<>(fault, Optional.empty());
    }
    return new Outcome.Failure<>(
        new Fault(CoreError.OUTCOME_UNKNOWN, "No attempt could be confirmed."),
        Optional.of(context.attempts().idempotencyKey()));
  }

  /**
   * Audits and measures the outcome. A read is withheld if its record cannot be written. A write
   * has already been audited as started, and its caller must learn the outcome.
   */
  private <T> CompletableFuture<Outcome<T>> finish(
      Context context, Outcome<T> outcome, long start) {
    OperationSpec operation = context.operation();
    return context
        .audit(labelOf(outcome))
        .handle(
            (audited, thrown) -> {
              Outcome<T> sent =
                  thrown == null || operation.writes() ? outcome : failure(context, thrown);
              long nanos = environment.scheduler().nanos() - start;
              environment.metrics().record(operation.name(), labelOf(sent), nanos);
              return sent;
            });
  }

  private static String labelOf(Outcome<?> outcome) {
    return outcome instanceof Outcome.Failure<?> failure
        ? failure.fault().sentinel().name()
        : AuditRecord.OK;
  }

  /** The fault that a client is told about. Anything unexpected is logged as a bug. */
  public static Fault faultOf(Throwable thrown) {
    Throwable cause = thrown;
    while (cause instanceof CompletionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    if (cause instanceof Fault fault) {
      return fault;
    }
    if (cause instanceof IllegalArgumentException malformed) {
      return new Fault(
          CoreError.INPUT_MALFORMED, String.valueOf(malformed.getMessage()), malformed);
    }
    if (cause instanceof RejectedExecutionException) {
      return new Fault(StoreError.STORE_CLOSED, "The node is stopping.");
    }
    // The exception's message is left out, because it may quote a secret from the request.
    LOG.error(
        "A request failed because of a bug: {} {}",
        cause.getClass().getName(),
        Arrays.toString(cause.getStackTrace()));
    return new Fault(
        CoreError.INTERNAL_ERROR, "Unexpected %s.".formatted(cause.getClass().getSimpleName()));
  }
}
