// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.http;

import static com.google.common.base.Preconditions.checkState;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import io.pawl.app.pipeline.Operation;
import io.pawl.domain.access.Permission;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * The route table of one API. A route parses a request and selects an operation; it cannot run one.
 *
 * <p>A pattern is a path, optionally ending in a {@code *} that matches the rest, and optionally
 * followed by {@code ?name} or {@code ?name=value} to require a query parameter. The first matching
 * route wins.
 */
public final class Routes {
  private static final Set<String> READ_METHODS = Set.of("GET", "LIST");

  private final Predicate<Call> claims;
  private final BiFunction<Call, Fault, Response> errorFormat;
  private final List<Route> table = new ArrayList<>();
  private Predicate<Call> isRefused = call -> false;
  private Handler fallback = call -> refuse(Sentinel.REQUEST_MALFORMED, "There is no such path.");

  /** Parses a request and selects its operation. It must have no side effects. */
  @FunctionalInterface
  public interface Handler {
    Operation<Response> operation(Call call);
  }

  private record Route(
      String method,
      String pattern,
      String path,
      boolean hasWildcard,
      Predicate<Call> query,
      Handler handler) {
    boolean matches(String requested) {
      return hasWildcard ? requested.startsWith(path) : requested.equals(path);
    }
  }

  /**
   * Creates an empty table.
   *
   * @param claims whether a request is meant for this API, even if it has no route for it
   */
  public Routes(Predicate<Call> claims, BiFunction<Call, Fault, Response> errorFormat) {
    this.claims = claims;
    this.errorFormat = errorFormat;
  }

  public void get(String pattern, Handler handler) {
    add("GET", pattern, handler);
  }

  public void put(String pattern, Handler handler) {
    add("PUT", pattern, handler);
  }

  public void post(String pattern, Handler handler) {
    add("POST", pattern, handler);
  }

  public void delete(String pattern, Handler handler) {
    add("DELETE", pattern, handler);
  }

  public void add(String method, String pattern, Handler handler) {
    List<String> parts = Splitter.onPattern("[?=]").splitToList(pattern);
    Predicate<Call> query =
        switch (parts.size()) {
          case 1 -> call -> true;
          case 2 -> call -> call.parameter(parts.get(1)).isPresent();
          default -> call -> call.parameter(parts.get(1)).equals(Optional.of(parts.get(2)));
        };
    String path = CharMatcher.is('*').trimTrailingFrom(parts.get(0));
    table.add(new Route(method, pattern, path, parts.get(0).endsWith("*"), query, handler));
  }

  /** Sets the handler for paths that match no route. */
  public void otherwise(Handler handler) {
    fallback = handler;
  }

  /** Treats these requests as if their path had no route. */
  public void refuseIf(Predicate<Call> condition) {
    isRefused = condition;
  }

  /** Every route, as its method and pattern. */
  public List<String> declared() {
    return table.stream().map(route -> route.method() + " " + route.pattern()).toList();
  }

  /** Refuses a request regardless of its credentials. */
  public static Operation<Response> refuse(Sentinel sentinel, String detail) {
    return Operation.refused(Permission.PUBLIC, new Fault(sentinel, detail));
  }

  /** Responds to a probe, which needs no credential, no state and no quorum. */
  public static Operation<Response> probe(Response response) {
    return Operation.localRead("health", Permission.PUBLIC, context -> completedFuture(response))
        .auditOnlyIfDenied();
  }

  boolean claims(Call call) {
    return claims.test(call);
  }

  Response error(Call call, Fault fault) {
    return errorFormat.apply(call, fault);
  }

  Operation<Response> operation(Call call) {
    if (isRefused.test(call)) {
      return fallback.operation(call);
    }
    for (Route route : table) {
      if (route.method().equals(call.method())
          && route.matches(call.path())
          && route.query().test(call)) {
        Operation<Response> operation =
            route.handler().operation(call.matchedAt(route.path().length()));
        checkState(
            !(operation.writes() && READ_METHODS.contains(route.method())),
            "%s must not write.",
            route.pattern());
        return operation;
      }
    }
    List<String> alternatives =
        table.stream()
            .filter(route -> route.matches(call.path()))
            .map(route -> route.method() + " " + route.pattern())
            .toList();
    return alternatives.isEmpty()
        ? fallback.operation(call)
        : refuse(
            Sentinel.METHOD_UNKNOWN, "Supported: %s.".formatted(String.join(", ", alternatives)));
  }
}
