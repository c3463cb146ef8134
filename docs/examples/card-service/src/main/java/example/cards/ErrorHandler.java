// SPDX-License-Identifier: Apache-2.0
package example.cards;

import io.pawl.domain.fault.Fault;
import org.apache.tomcat.util.http.InvalidParameterException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.TypeMismatchException;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/// Handles every exception, because Spring's defaults log and return messages that quote the
/// request, and with it a card number.
@RestControllerAdvice
class ErrorHandler {
  private static final Logger LOG = LoggerFactory.getLogger(ErrorHandler.class);

  record Problem(String error, String message) {}

  @ExceptionHandler
  ResponseEntity<Problem> handle(Exception exception) {
    if (exception instanceof Refusal refusal) {
      return respond(statusOf(refusal), refusal.reason().name(), refusal.getMessage());
    }
    if (exception instanceof Fault fault) {
      LOG.warn("A transaction failed: {}", fault.getMessage());
      return respond(statusOf(fault), fault.sentinel().name(), fault.sentinel().description());
    }
    if (exception instanceof HttpMessageNotReadableException
        || exception instanceof InvalidParameterException
        || exception instanceof TypeMismatchException) {
      return respond(HttpStatus.BAD_REQUEST, "INVALID", "Check the JSON body and the parameters.");
    }
    if (exception instanceof ErrorResponse response) {
      HttpStatus status = HttpStatus.valueOf(response.getStatusCode().value());
      return respond(status, status.name(), "Check the method, the path and the headers.");
    }
    // The message and the causes of an unknown exception may quote a card number.
    Throwable redacted = new Throwable(exception.getClass().getName());
    redacted.setStackTrace(exception.getStackTrace());
    LOG.error("A request failed unexpectedly.", redacted);
    return respond(HttpStatus.INTERNAL_SERVER_ERROR, "INTERNAL_ERROR", "See the service's log.");
  }

  private static HttpStatus statusOf(Refusal refusal) {
    return switch (refusal.reason()) {
      case INVALID -> HttpStatus.BAD_REQUEST;
      case NOT_FOUND -> HttpStatus.NOT_FOUND;
      case CONFLICT -> HttpStatus.CONFLICT;
    };
  }

  private static HttpStatus statusOf(Fault fault) {
    return switch (fault.sentinel().kind()) {
      // OUTCOME_UNKNOWN has its own status, because it is the only fault that may have written.
      case UNRESOLVED -> HttpStatus.GATEWAY_TIMEOUT;
      case NO_SPACE -> HttpStatus.INSUFFICIENT_STORAGE;
      case INVALID, REQUEST_TOO_LARGE, CORRUPT, BUG -> HttpStatus.INTERNAL_SERVER_ERROR;
      // Includes the cause of a halt, with which a halted node fails every call.
      default -> HttpStatus.SERVICE_UNAVAILABLE;
    };
  }

  /// Ignores the Accept header. If negotiation failed, Spring would log the original exception.
  private static ResponseEntity<Problem> respond(HttpStatus status, String error, String message) {
    return ResponseEntity.status(status)
        .contentType(MediaType.APPLICATION_JSON)
        .body(new Problem(error, message));
  }
}
