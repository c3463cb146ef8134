// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import static io.pawl.core.internal.replica.jobs.Failures.faultOf;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import com.github.benmanes.caffeine.cache.Cache;
import io.pawl.core.internal.replica.clock.ClockReading;
import io.pawl.core.internal.replica.store.Caches;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.Extension.Guard;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.server.audit.AuditRecord;
import io.pawl.secrets.server.pipeline.OperationSpec.Trait;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.policy.Principal;
import io.pawl.secrets.server.state.token.TokenChange;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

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
  private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration RETRY_DELAY = Duration.ofMillis(50);

  /** A longer body is only parsed for a caller that is known to have a valid credential. */
  private static final int MAX_UNAUTHENTICATED_BODY_BYTES = 16 << 10;

  /** How long the requests of a revoked token may still be charged to its principal. */
  private static final Duration ACCOUNT_TTL = Duration.ofSeconds(5);

  private static final long MAX_ACCOUNT_CACHE_BYTES = 4 << 20;

  private static final Operation<Void> AUTHENTICATION =
      Operation.of(
          "authenticate",
          List.of(Permission.AUTHENTICATED),
          EnumSet.of(Trait.AUDIT_ONLY_IF_DENIED),
          execution -> completedFuture(null));

  private final Environment environment;
  private final Queues queues = new Queues();
  private final AclCache acls = new AclCache();

  /** The accounts of recent tokens, by their digests. */
  private final Cache<Bytes, Account> accounts;

  public Pipeline(Environment environment) {
    this.environment = environment;
    this.accounts =
        Caches.<Account>limitedTo(
                MAX_ACCOUNT_CACHE_BYTES, account -> 2 * account.principal().name().length())
            .ticker(environment.scheduler()::nanos)
            .expireAfterWrite(ACCOUNT_TTL)
            .build();
  }

  /** Returns whom to charge for a request, before its body has been read. May read the store. */
  public Account accountOf(Caller caller) {
    ClockReading time = ClockReading.trusting(environment.clock().millis());
    Account account =
        environment.authenticator().accountOf(caller, environment.state(), acls, time);
    if (!account.isAnonymous()) {
      caller.token().ifPresent(digest -> accounts.put(digest, account));
    }
    return account;
  }

  /** Like {@link #accountOf}, but returns empty rather than read the store. */
  public Optional<Account> knownAccountOf(Caller caller) {
    return caller.token().isPresent()
        ? caller.token().map(accounts::getIfPresent)
        : Optional.of(accountOf(caller));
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
    Execution execution =
        new Execution(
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
            ? execute(execution, parser)
            : attempt(execution, AUTHENTICATION, false)
                .thenCompose(known -> execute(execution, parser));
    return result
        .<Outcome<T>>handle(
            (value, thrown) ->
                thrown == null ? new Outcome.Success<>(value) : failure(execution, thrown))
        .thenCompose(outcome -> finish(execution, outcome, start));
  }

  /** Audits and counts a request that the server rejected before it could be authorized. */
  public void rejected(String address, Sentinel reason) {
    Instant now = RequestAudit.now(environment);
    AuditRecord record = AuditRecord.of(now, "", address, "refused", reason.name());
    var unused = environment.auditLog().appendRejection(record, Principal.ANONYMOUS);
    environment.metrics().record(record.operation(), reason.name(), 0);
  }

  /** Selects the operation. A parse error becomes a refusal that anonymous callers never see. */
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
      Execution execution, Function<MountLookup, Operation<T>> parser) {
    MountLookup mounts = new MountLookup(execution.state());
    Operation<T> operation = parse(parser, mounts);
    execution.select(operation.spec(), mounts);
    return attempt(execution, operation, operation.is(Trait.BARRIER_FIRST))
        .exceptionallyCompose(
            thrown ->
                faultOf(thrown).sentinel() == AccessError.MOUNT_CHANGED
                        && !execution.isOverdue()
                        && !execution.attempts().mayHaveTakenEffect()
                    ? execute(execution, parser)
                    : failedFuture(thrown));
  }

  private <T> CompletableFuture<T> attempt(
      Execution execution, Operation<T> operation, boolean withBarrier) {
    // A login audits its intent later, once it has a principal.
    return authorize(execution, withBarrier)
        .thenRun(execution::requireClient)
        .thenCompose(
            authorized -> operation.isLogin() ? completedFuture(null) : execution.auditIntent())
        .thenCompose(audited -> operation.run(execution))
        .thenCompose(value -> verify(execution, operation, value))
        .exceptionallyCompose(thrown -> retry(execution, operation, faultOf(thrown)));
  }

  private static CompletableFuture<Void> authorize(Execution execution, boolean withBarrier) {
    try {
      if (withBarrier) {
        execution.authorization().checkConnection(execution.operation(), execution.time());
        return execution.barrier();
      }
      execution.authorize();
      return completedFuture(null);
    } catch (RuntimeException e) {
      return failedFuture(e);
    }
  }

  /** Checks that the authorization still held when the result was produced. */
  private static <T> CompletableFuture<T> verify(
      Execution execution, Operation<T> operation, T value) {
    if (operation.is(Trait.LOCAL)) {
      return completedFuture(value);
    }
    if (!operation.writes()) {
      // Authorize again, because the read may have seen a write that followed a revocation.
      execution.authorizeIfChanged();
    } else if (!execution.attempts().isConfirmed()) {
      return execution.barrier().thenApply(confirmed -> value);
    } else {
      execution.requireNoRestoreSinceStart();
    }
    return completedFuture(value);
  }

  private <T> CompletableFuture<T> retry(Execution execution, Operation<T> operation, Fault fault) {
    if (execution.isOverdue() || fault.sentinel() == ApiError.NOT_AUTHENTICATED) {
      return failedFuture(fault);
    }
    if (execution.authorization().owesUse()) {
      return spendTokenUse(execution)
          .thenCompose(spent -> attempt(execution, operation, operation.is(Trait.BARRIER_FIRST)));
    }
    if (operation.is(Trait.LOCAL)) {
      // Retry a denial after catching up, since it may be stale. Without a quorum, it stands.
      return execution.authorization().denial().isPresent() && !execution.attempts().isConfirmed()
          ? execution
              .catchUp()
              .thenCompose(
                  isCurrent ->
                      isCurrent ? attempt(execution, operation, false) : failedFuture(fault))
          : failedFuture(fault);
    }
    if (fault.sentinel() == CoreError.REQUEST_FORGOTTEN
        && execution.attempts().discardGeneratedKey()) {
      // This member lagged so far behind that the revision in its key had already expired.
      return attempt(execution, operation, true);
    }
    return switch (fault.sentinel().kind().retry()) {
      // After a change of its mount, the request must be routed again first.
      case IMMEDIATELY ->
          fault.sentinel() == AccessError.MOUNT_CHANGED
              ? failedFuture(fault)
              : attempt(execution, operation, true);
      case SHORTLY -> retryLater(execution, operation);
      case WITH_BACKOFF ->
          execution.attempts().mayHaveTakenEffect()
              ? retryLater(execution, operation)
              : failedFuture(fault);
      // A member that is installing a snapshot, or waiting for its first keys, is ready soon.
      case ELSEWHERE ->
          fault.sentinel() == ClusterError.NODE_NOT_READY
              ? retryLater(execution, operation)
              : failedFuture(fault);
      case NEVER, ONCE_RESOLVED -> {
        if (!execution.attempts().isConfirmed()) {
          yield attempt(execution, operation, true);
        }
        execution.requireNoRestoreSinceStart();
        yield failedFuture(fault);
      }
    };
  }

  private <T> CompletableFuture<T> retryLater(Execution execution, Operation<T> operation) {
    return execution.after(RETRY_DELAY).thenCompose(elapsed -> attempt(execution, operation, true));
  }

  /** Commits one use of the token. Only the log can decide which requests get the last ones. */
  private CompletableFuture<Void> spendTokenUse(Execution execution) {
    // The request id needs a recent revision, because that of a lagging member may have expired.
    return execution
        .catchUp()
        .thenCompose(
            isCurrent ->
                isCurrent
                    ? spend(execution, tokenUse(execution))
                    : pauseSpending(execution).thenCompose(elapsed -> spendTokenUse(execution)));
  }

  private Proposal tokenUse(Execution execution) {
    TokenChange use =
        new TokenChange.Use(
            execution.authorization().token().orElseThrow().digest(), execution.time().estimate());
    return new Proposal(environment.entropy().requestId(execution.state().revision()), use);
  }

  private static CompletableFuture<Void> pauseSpending(Execution execution) {
    return execution.isOverdue()
        ? failedFuture(LogError.NO_LEADER.fault("The use of the token could not be counted."))
        : execution.after(RETRY_DELAY);
  }

  private static CompletableFuture<Void> spend(Execution execution, Proposal use) {
    return execution
        .submit(use)
        .thenCompose(
            result -> {
              if (result instanceof Result.Unknown
                  || (result instanceof Result.Refused refused
                      && refused.sentinel() == LogError.NO_LEADER)) {
                return pauseSpending(execution).thenCompose(elapsed -> spend(execution, use));
              }
              result.orThrow();
              execution.authorization().useSpent();
              return completedFuture(null);
            });
  }

  /** Reports an unknown outcome instead of a refusal if an earlier attempt may have committed. */
  private static <T> Outcome<T> failure(Execution execution, Throwable thrown) {
    Fault fault = faultOf(thrown);
    if (!execution.attempts().mayHaveTakenEffect()) {
      return new Outcome.Failure<>(fault, Optional.empty());
    }
    return new Outcome.Failure<>(
        CoreError.OUTCOME_UNKNOWN.fault("No attempt could be confirmed."),
        Optional.of(execution.attempts().idempotencyKey()));
  }

  /**
   * Audits and measures the outcome. A read is withheld if its record cannot be written. A write
   * has already been audited as started, and its caller must learn the outcome.
   */
  private <T> CompletableFuture<Outcome<T>> finish(
      Execution execution, Outcome<T> outcome, long start) {
    OperationSpec operation = execution.operation();
    return execution
        .audit(labelOf(outcome))
        .handle(
            (audited, thrown) -> {
              Outcome<T> sent =
                  thrown == null || operation.writes() ? outcome : failure(execution, thrown);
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
}
