// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import static com.google.common.base.Preconditions.checkState;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.base.Joiner;
import com.google.common.collect.Iterables;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.server.pipeline.MountLookup;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.policy.Permission;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The route table of one API. A route parses a request and selects an operation; it cannot run one.
 *
 * <p>A pattern is a path with at most one wildcard: a {@code +} for one segment, or a final {@code
 * *} for the rest. It may be followed by {@code ?name} or {@code ?name=value} to require a query
 * parameter. A pattern that starts with a type, such as <code>{kv2}/data/*</code>, applies below
 * every mount of that type. The first matching route wins, except that one which requires a
 * parameter precedes the same one without it.
 */
public final class Routes {
  private static final Set<String> READ_METHODS = Set.of("GET", "HEAD", "LIST");

  private final Predicate<Call> claims;
  private final BiFunction<Call, Fault, Response> errorFormat;
  private final List<Route> table = new ArrayList<>();
  private UnaryOperator<Call> preparation = call -> call;
  private Function<Call, Optional<Fault>> screen = call -> Optional.empty();
  private Handler fallback =
      call -> refuse(RequestError.REQUEST_MALFORMED, "There is no such path.");

  /** Parses a request and selects its operation. It must have no side effects. */
  @FunctionalInterface
  public interface Handler {
    Operation<Response> operation(Call call);
  }

  private record Route(
      String method,
      RoutePattern pattern,
      BiFunction<Call, MountLookup, Operation<Response>> handler) {
    @Override
    public String toString() {
      return method + " " + pattern;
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
    addWithLookup(method, pattern, (call, mounts) -> handler.operation(call));
  }

  /** Adds a route that finds its mount by other means than the path. */
  public void addWithLookup(
      String method, String pattern, BiFunction<Call, MountLookup, Operation<Response>> handler) {
    Route added = new Route(method, new RoutePattern(pattern), handler);
    int general =
        pattern.contains("?")
            ? Iterables.indexOf(table, route -> added.toString().startsWith(route + "?"))
            : -1;
    table.add(general < 0 ? table.size() : general, added);
  }

  /** Sets the handler for paths that match no route. */
  public void otherwise(Handler handler) {
    fallback = handler;
  }

  /** Sets a step before matching, which may rewrite a request or refuse it with a {@link Fault}. */
  public void prepareWith(UnaryOperator<Call> step) {
    preparation = step;
  }

  /** Sets a check that may refuse any request, even to a caller without a credential. */
  public void screenWith(Function<Call, Optional<Fault>> check) {
    screen = check;
  }

  /** Every route, as its method and pattern. */
  public List<String> declared() {
    return table.stream().map(Route::toString).toList();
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

  Operation<Response> operation(Call request, MountLookup mounts) {
    Optional<Fault> refusal = screen.apply(request);
    if (refusal.isPresent()) {
      return Operation.refused(Permission.PUBLIC, refusal.get());
    }
    Call call = preparation.apply(request);
    for (Route route : table) {
      Optional<Call.Match> match =
          route.method().equals(call.method())
              ? route.pattern().match(call.path(), mounts)
              : Optional.empty();
      if (match.isPresent() && route.pattern().matchesQuery(call)) {
        Operation<Response> operation = route.handler().apply(call.matched(match.get()), mounts);
        // Read methods must not write. Logins are exempt, because they use no ambient credentials.
        checkState(
            !operation.hasEffects()
                || operation.isLogin()
                || !READ_METHODS.contains(route.method()),
            "%s must not write.",
            route);
        return operation;
      }
    }
    List<Route> alternatives =
        table.stream()
            .filter(route -> route.pattern().match(call.path(), mounts).isPresent())
            .toList();
    if (alternatives.isEmpty()) {
      return fallback.operation(call);
    }
    // Require authentication below a mount, or the supported methods would reveal what is mounted.
    boolean isMounted = alternatives.stream().anyMatch(route -> route.pattern().isBelowMount());
    return Operation.refused(
        isMounted ? Permission.AUTHENTICATED : Permission.PUBLIC,
        ApiError.METHOD_UNKNOWN.fault("Supported: %s.", Joiner.on(", ").join(alternatives)));
  }
}
