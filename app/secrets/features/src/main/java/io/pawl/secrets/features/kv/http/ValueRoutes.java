// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.http;

import static com.google.common.base.Preconditions.checkArgument;
import static io.pawl.secrets.server.http.v1.AccessRoutes.principal;
import static java.util.stream.Collectors.joining;

import com.google.common.collect.Lists;
import com.google.common.primitives.Longs;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.machine.StatePage;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.AccessApi;
import io.pawl.secrets.api.ValueApi;
import io.pawl.secrets.features.kv.service.ChangeFeed;
import io.pawl.secrets.features.kv.service.Edit;
import io.pawl.secrets.features.kv.service.FeedEvent;
import io.pawl.secrets.features.kv.service.ValuePath;
import io.pawl.secrets.features.kv.service.ValueReads;
import io.pawl.secrets.features.kv.service.ValueWrites;
import io.pawl.secrets.features.kv.state.ValueChange.Condition;
import io.pawl.secrets.features.kv.state.ValueVersion;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.http.v1.AccessRoutes;
import io.pawl.secrets.server.pipeline.MountLookup;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.service.access.AccessService;
import io.pawl.secrets.server.service.access.Grant;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * {@code /v1/values}, {@code /v1/transactions}, {@code /v1/changes}, and grants on values. The
 * {@code ETag} of a value is the revision that stored it, which never repeats, even if the value is
 * purged and recreated.
 */
public record ValueRoutes(ValueReads reads, ValueWrites writes, AccessService access) {
  private static final String VERSION = "Pawl-Version";
  private static final String OCTET_STREAM = "application/octet-stream";

  public void addTo(Routes routes) {
    addForValue(routes, "GET", "?history=true", this::history);
    addForValue(routes, "GET", "", this::get);
    addForValue(routes, "PUT", "", this::put);
    addForValue(routes, "DELETE", "?history=true", (call, scope) -> delete(call, scope, true));
    addForValue(routes, "DELETE", "", (call, scope) -> delete(call, scope, false));
    addForValue(routes, "POST", "?undo=true", this::undo);
    addForPrefix(routes, "GET", "/v1/values", this::list);
    routes.addWithLookup("POST", "/v1/transactions", this::transact);
    addForPrefix(routes, "GET", "/v1/changes", this::watch);
    routes.addWithLookup("POST", "/v1/access/*", this::allow);
    addForPrefix(routes, "DELETE", "/v1/access/*?prefix", this::removeGrant);
  }

  private interface Handler {
    Operation<Response> operation(Call call, Scope scope);
  }

  private static void addForValue(Routes routes, String method, String query, Handler handler) {
    routes.addWithLookup(
        method,
        "/v1/values/*" + query,
        (call, mounts) ->
            Scope.resolve(call, mounts, call.wildcard(), scope -> handler.operation(call, scope)));
  }

  private static void addForPrefix(Routes routes, String method, String pattern, Handler handler) {
    routes.addWithLookup(
        method,
        pattern,
        (call, mounts) ->
            Scope.resolve(call, mounts, prefix(call), scope -> handler.operation(call, scope)));
  }

  /** The value that a route below a mount has matched. */
  static ValuePath path(Call call) {
    return ValuePath.of(call.mount(), call.wildcard());
  }

  private Operation<Response> allow(Call call, MountLookup mounts) {
    AccessApi.Grant grant = call.json(AccessApi.Grant.class);
    return Scope.resolve(
        call,
        mounts,
        grant.prefix(),
        scope ->
            access
                .allow(
                    principal(call),
                    Grant.of(grant.level(), scope.mount(), scope.inMount(grant.prefix())))
                .map(AccessRoutes::changed));
  }

  private Operation<Response> removeGrant(Call call, Scope scope) {
    return access
        .disallow(principal(call), scope.mount(), scope.inMount(prefix(call)))
        .map(AccessRoutes::changed);
  }

  private Operation<Response> get(Call call, Scope scope) {
    Optional<String> cached = call.header("If-None-Match");
    return reads
        .get(scope.path(call.wildcard()), call.number("version").orElse(ValueReads.LATEST))
        .map(
            value -> {
              ValueVersion version = value.version();
              String etag = etag(version.revision());
              Response response =
                  cached.equals(Optional.of(etag))
                      ? Response.of(304)
                      : Response.of(200, version.type(), value.plaintext().orElseThrow());
              // The writer chose the media type, so a browser must never run the value as a page.
              return response
                  .with("content-security-policy", "sandbox; default-src 'none'")
                  .with("cross-origin-resource-policy", "same-origin")
                  .with("x-content-type-options", "nosniff")
                  .with("etag", etag)
                  .with(VERSION, version.number());
            });
  }

  private Operation<Response> history(Call call, Scope scope) {
    String name = call.wildcard();
    return reads
        .history(scope.path(name))
        .map(history -> Lists.transform(history.versions(), version -> describe(name, version)))
        .map(versions -> Response.json(new ValueApi.History(name, versions)));
  }

  private Operation<Response> list(Call call, Scope scope) {
    long limit =
        Longs.constrainToRange(call.number("limit").orElse(Long.MAX_VALUE), 1, StatePage.MAX_ITEMS);
    return reads
        .list(
            scope.prefix(prefix(call)),
            call.parameter("search").orElse(""),
            call.parameter("after").filter(it -> !it.isEmpty()).map(scope::inMount).orElse(""),
            (int) limit)
        .map(
            page -> {
              List<ValueApi.Version> values =
                  Lists.transform(
                      page.entries(),
                      it -> describe(scope.relative(it.name().value()), it.version()));
              return Response.json(new ValueApi.Page(values, page.next().map(scope::relative)));
            });
  }

  private Operation<Response> put(Call call, Scope scope) {
    String type = call.header("Content-Type").orElse(OCTET_STREAM);
    return writes
        .put(new Edit.Store(scope.path(call.wildcard()), condition(call), type, call.body()))
        .map(ValueRoutes::written);
  }

  private Operation<Response> delete(Call call, Scope scope, boolean withHistory) {
    checkArgument(
        withHistory || call.parameter("history").orElse("false").equals("false"),
        "?history must be true or false.");
    return writes
        .delete(scope.path(call.wildcard()), condition(call), withHistory)
        .map(ValueRoutes::written);
  }

  private Operation<Response> undo(Call call, Scope scope) {
    return writes.undo(scope.path(call.wildcard()), condition(call)).map(ValueRoutes::written);
  }

  private Operation<Response> transact(Call call, MountLookup mounts) {
    List<ValueApi.Change> changes = call.json(ValueApi.Transaction.class).changes();
    return Scope.resolve(
        call,
        mounts,
        changes.isEmpty() ? "" : changes.get(0).name(),
        scope ->
            writes
                .transact(changes.stream().map(change -> edit(scope, change)).toList())
                .map(written -> Response.revision(written.revision())));
  }

  private static Edit edit(Scope scope, ValueApi.Change change) {
    boolean isPut = change.put().isPresent();
    checkArgument(
        isPut != change.delete().isPresent()
            && isPut == (change.text().isPresent() != change.base64().isPresent()),
        "A change must have either put with text or base64, or delete.");
    ValuePath path = scope.path(change.name());
    Condition condition =
        change
            .if_()
            .map(etag -> etag.equals("none") ? Condition.ABSENT : revision(etag))
            .orElse(Condition.NONE);
    if (!isPut) {
      return new Edit.Remove(path, condition);
    }
    String type = change.type().orElse(change.text().isPresent() ? "text/plain" : OCTET_STREAM);
    Bytes plaintext = change.base64().or(() -> change.text().map(Bytes::utf8)).orElseThrow();
    return new Edit.Store(path, condition, type, plaintext);
  }

  private Operation<Response> watch(Call call, Scope scope) {
    return reads
        .watch(scope.prefix(prefix(call)), call.number("after"))
        .map(
            feed ->
                Response.stream(
                    "application/x-ndjson",
                    () -> feed.next().thenApply(batch -> lines(batch, scope))));
  }

  private static String prefix(Call call) {
    return call.parameter("prefix").orElse("");
  }

  private static Bytes lines(ChangeFeed.Batch batch, Scope scope) {
    List<ValueApi.ChangeEvent> lines =
        batch.events().isEmpty()
            ? List.of(
                new ValueApi.ChangeEvent(
                    batch.revision(), Optional.empty(), Optional.empty(), Optional.empty()))
            : Lists.transform(batch.events(), event -> line(event, scope));
    return Bytes.utf8(lines.stream().map(Json::write).collect(joining("\n", "", "\n")));
  }

  private static ValueApi.ChangeEvent line(FeedEvent event, Scope scope) {
    return new ValueApi.ChangeEvent(
        event.revision(),
        Optional.of(scope.relative(event.value().name().value())),
        Optional.of(event.value().version()),
        Optional.of(event.value().deleted() ? "deleted" : "stored"));
  }

  private static ValueApi.Version describe(String name, ValueVersion version) {
    return new ValueApi.Version(
        name,
        version.number(),
        Long.toString(version.revision()),
        version.length(),
        version.type(),
        Instant.ofEpochMilli(version.storedAt()),
        version.deleted(),
        version.key().value());
  }

  private static Response written(ValueWrites.Written written) {
    return Response.of(204).with("etag", etag(written.revision())).with(VERSION, written.version());
  }

  private static String etag(long revision) {
    return "\"" + revision + "\"";
  }

  private static Condition condition(Call call) {
    Optional<String> match = call.header("If-Match");
    Optional<String> noneMatch = call.header("If-None-Match");
    if (match.isEmpty() && noneMatch.isEmpty()) {
      return Condition.NONE;
    }
    if (match.isEmpty() && noneMatch.get().equals("*")) {
      return Condition.ABSENT;
    }
    String quoted = match.orElse("");
    checkArgument(
        noneMatch.isEmpty() && quoted.matches("\".*\""),
        "A write takes either If-Match: \"ETAG\" or If-None-Match: *.");
    return revision(quoted.substring(1, quoted.length() - 1));
  }

  private static Condition revision(String etag) {
    checkArgument(etag.matches("[1-9][0-9]{0,17}"), "An ETag must be a positive number.");
    return new Condition(Long.parseLong(etag));
  }
}
