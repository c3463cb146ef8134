// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.secrets.server.audit.AuditMarkers;
import io.pawl.secrets.server.audit.AuditRecord;
import io.pawl.secrets.server.pipeline.OperationSpec.Trait;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.Person;
import io.pawl.secrets.server.state.token.Token;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/** Writes the audit records of one request. */
final class RequestAudit {
  private static final Logger LOG = LoggerFactory.getLogger(RequestAudit.class);

  private final Environment environment;
  private final Request request;
  private final Authorization authorization;

  private Optional<Long> version = Optional.empty();
  private Optional<String> resolved = Optional.empty();
  private Optional<Login> login = Optional.empty();
  private boolean hasStarted;

  private record Login(String principal, String displayName) {}

  RequestAudit(Environment environment, Request request, Authorization authorization) {
    this.environment = environment;
    this.request = request;
    this.authorization = authorization;
  }

  /** The unchecked wall clock, so that records match the machine's other logs. */
  static Instant now(Environment environment) {
    return Instant.ofEpochMilli(environment.scheduler().millis());
  }

  /** Notes that the request continues with another operation, which is not authorized yet. */
  void reset() {
    hasStarted = false;
  }

  void accessed(long valueVersion) {
    version = Optional.of(valueVersion);
  }

  void resolved(String resource) {
    resolved = Optional.of(resource);
  }

  void identified(String principal, String displayName) {
    login = Optional.of(new Login(principal, displayName));
  }

  /** Notes that the request is authorized. Audits the intent of a write, once for all attempts. */
  CompletableFuture<Void> start(OperationSpec operation) {
    if (hasStarted || !operation.writes()) {
      hasStarted = true;
      return completedFuture(null);
    }
    Optional<Fault> throttled = throttle(operation);
    hasStarted = throttled.isEmpty();
    if (hasStarted) {
      return append(operation, AuditRecord.STARTED);
    }
    return operation.is(Trait.OUTLASTS_AUDIT_SHARE)
        ? completedFuture(null)
        : failedFuture(throttled.get());
  }

  /**
   * Audits an outcome. A read is throttled only now, so that concurrent ones cannot exceed their
   * share together.
   */
  CompletableFuture<Void> append(OperationSpec operation, String outcome) {
    if (operation.is(Trait.AUDIT_ONLY_IF_DENIED) && authorization.denial().isEmpty()) {
      return completedFuture(null);
    }
    // The body of a read may deny it too. A write that has started always gets its outcome.
    boolean isDeniedRead = !operation.writes() && outcome.equals(RequestError.NOT_PERMITTED.name());
    if (!hasStarted || operation.is(Trait.REFUSES) || isDeniedRead) {
      return reject(operation, outcome);
    }
    Optional<Fault> throttled = operation.writes() ? Optional.empty() : throttle(operation);
    if (throttled.isPresent()) {
      return reject(operation, throttled.get().sentinel().name())
          .thenCompose(counted -> failedFuture(throttled.get()));
    }
    AuditRecord record = record(operation, outcome);
    CompletableFuture<Void> written =
        environment.auditLog().appendBatched(record, authorization.principal(), request.executor());
    return operation.is(Trait.OUTLASTS_AUDIT_LOG)
        ? written.exceptionally(
            failure -> {
              LOG.warn(
                  marker(), "The audit log cannot be written, so its record follows: {}", record);
              return null;
            })
        : written;
  }

  private CompletableFuture<Void> reject(OperationSpec operation, String outcome) {
    return environment
        .auditLog()
        .appendRejection(record(operation, outcome), authorization.principal());
  }

  /** Exempts the traffic between members, and what an operator needs in order to end a flood. */
  private Optional<Fault> throttle(OperationSpec operation) {
    boolean isExempt =
        switch (authorization.principal().kind()) {
          case MEMBER, UNRESTRICTED -> true;
          case OPERATOR -> operation.is(Trait.OUTLASTS_AUDIT_LOG);
          case CLIENT, ANONYMOUS -> false;
        };
    return isExempt || operation.is(Trait.AUDIT_ONLY_IF_DENIED)
        ? Optional.empty()
        : environment.auditLog().throttle(authorization.principal());
  }

  private AuditRecord record(OperationSpec operation, String outcome) {
    return new AuditRecord(
        now(environment),
        login.map(Login::principal).orElse(authorization.principal().name()),
        login
            .map(Login::displayName)
            .or(() -> authorization.identity().flatMap(Identity::person).map(Person::displayName)),
        authorization.token().map(Token::accessor),
        request.caller().address(),
        operation.name(),
        request.line(),
        resolved.isEmpty()
            ? operation.resources()
            : Stream.concat(operation.resources().stream(), resolved.stream()).toList(),
        outcome,
        version,
        Optional.empty());
  }

  private Marker marker() {
    return switch (authorization.principal().kind()) {
      case OPERATOR, MEMBER, UNRESTRICTED -> AuditMarkers.OPERATOR;
      case CLIENT, ANONYMOUS -> AuditMarkers.CLIENT;
    };
  }
}
