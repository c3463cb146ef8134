// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.kv.http;

import static com.google.common.base.Preconditions.checkArgument;
import static io.pawl.app.server.http.v1.AccessRoutes.principal;
import static java.util.stream.Collectors.joining;

import com.google.common.collect.Lists;
import com.google.common.primitives.Longs;
import io.pawl.app.api.AccessApi;
import io.pawl.app.api.ValueApi;
import io.pawl.app.api.error.AccessError;
import io.pawl.app.api.json.Json;
import io.pawl.app.features.kv.service.ChangeFeed;
import io.pawl.app.features.kv.service.Edit;
import io.pawl.app.features.kv.service.FeedEvent;
import io.pawl.app.features.kv.service.ValueGrants;
import io.pawl.app.features.kv.service.ValuePath;
import io.pawl.app.features.kv.service.ValuePrefix;
import io.pawl.app.features.kv.service.ValueReads;
import io.pawl.app.features.kv.service.ValueWrites;
import io.pawl.app.features.kv.state.KvMounts;
import io.pawl.app.features.kv.state.ValueChange.Condition;
import io.pawl.app.features.kv.state.ValueName;
import io.pawl.app.features.kv.state.ValueVersion;
import io.pawl.app.server.http.Call;
import io.pawl.app.server.http.Response;
import io.pawl.app.server.http.Routes;
import io.pawl.app.server.pipeline.MountLookup;
import io.pawl.app.server.pipeline.Operation;
import io.pawl.app.server.state.mount.Mount;
import io.pawl.app.server.state.policy.Permission;
import io.pawl.domain.row.Page;
import io.pawl.domain.wire.Bytes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * {@code /v1/values}, {@code /v1/transactions}, {@code /v1/changes}, and grants on values. The
 * {@code ETag} of a value is the revision that stored it, which never repeats, even if the value is
 * purged and recreated.
 */
public record ValueRoutes(ValueReads reads, ValueWrites writes, ValueGrants grants) {
  private static final String VERSION = "Pawl-Version";
  private static final String OCTET_STREAM = "application/octet-stream";

  public void addTo(Routes routes) {
    add(routes, "GET", "/v1/values/*?history=true", this::history);
    add(routes, "GET", "/v1/values/*", this::get);
    add(routes, "PUT", "/v1/values/*", this::put);
    add(routes, "DELETE", "/v1/values/*?history=true", call -> delete(call, true));
    add(routes, "DELETE", "/v1/values/*", call -> delete(call, false));
    add(
        routes,
        "POST",
        "/v1/values/*?undo=true",
        call -> writes.undo(path(call), condition(call)).map(ValueRoutes::written));
    add(routes, "GET", "/v1/values", this::list);
    add(routes, "POST", "/v1/transactions", this::transact);
    add(routes, "GET", "/v1/changes", this::watch);
    add(routes, "POST", "/v1/access/*", this::allow);
    add(routes, "DELETE", "/v1/access/*?prefix", this::removeGrant);
  }

  /** Adds a route for the KV mount that {@code ?mount} names, by default {@code secret/}. */
  private static void add(Routes routes, String method, String pattern, Routes.Handler handler) {
    routes.addWithLookup(method, pattern, (call, mounts) -> inKvMount(call, mounts, handler));
  }

  private static Operation<Response> inKvMount(
      Call call, MountLookup mounts, Routes.Handler handler) {
    String name = call.parameter("mount").orElse(KvMounts.DEFAULT.path());
    String path = name.endsWith("/") ? name : name + "/";
    return mounts
        .covering(path)
        .filter(mount -> mount.path().equals(path) && KvMounts.isKv(mount))
        .map(mount -> handler.operation(call.withMount(mount)))
        .orElseGet(
            () ->
                Operation.refusedAfterBarrier(
                    new Permission.Within(path),
                    AccessError.MOUNT_UNKNOWN.fault("No KV engine is mounted at this path.")));
  }

  static ValuePath path(Call call) {
    return ValuePath.of(call.mount(), call.wildcard());
  }

  private Operation<Response> allow(Call call) {
    AccessApi.Grant grant = call.json(AccessApi.Grant.class);
    return grants
        .allow(principal(call), grant.level(), call.mount(), grant.prefix())
        .map(Response::done);
  }

  private Operation<Response> removeGrant(Call call) {
    String prefix = call.parameter("prefix").orElseThrow();
    return grants.remove(principal(call), call.mount(), prefix).map(Response::done);
  }

  private Operation<Response> get(Call call) {
    Optional<String> cached = call.header("If-None-Match");
    return reads
        .get(path(call), call.number("version").orElse(ValueReads.LATEST))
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

  private Operation<Response> history(Call call) {
    ValuePath path = path(call);
    ValueName name = path.name();
    return reads
        .history(path)
        .map(history -> Lists.transform(history.versions(), version -> describe(name, version)))
        .map(versions -> Response.json(new ValueApi.History(name.value(), versions)));
  }

  private Operation<Response> list(Call call) {
    long limit =
        Longs.constrainToRange(call.number("limit").orElse(Long.MAX_VALUE), 1, Page.MAX_ITEMS);
    return reads
        .list(
            prefix(call),
            call.parameter("search").orElse(""),
            call.parameter("after").orElse(""),
            (int) limit)
        .map(
            page -> {
              List<ValueApi.Version> values =
                  Lists.transform(page.entries(), it -> describe(it.name(), it.version()));
              return Response.json(new ValueApi.Page(values, page.next()));
            });
  }

  private Operation<Response> put(Call call) {
    String type = call.header("Content-Type").orElse(OCTET_STREAM);
    return writes
        .put(new Edit.Store(path(call), condition(call), type, call.body()))
        .map(ValueRoutes::written);
  }

  private Operation<Response> delete(Call call, boolean withHistory) {
    checkArgument(
        withHistory || call.parameter("history").orElse("false").equals("false"),
        "?history must be true or false.");
    return writes.delete(path(call), condition(call), withHistory).map(ValueRoutes::written);
  }

  private Operation<Response> transact(Call call) {
    List<ValueApi.Change> changes = call.json(ValueApi.Transaction.class).changes();
    return writes
        .transact(changes.stream().map(change -> edit(call.mount(), change)).toList())
        .map(written -> Response.revision(written.revision()));
  }

  private static Edit edit(Mount mount, ValueApi.Change change) {
    boolean isPut = change.put().isPresent();
    checkArgument(
        isPut != change.delete().isPresent()
            && isPut == (change.text().isPresent() != change.base64().isPresent()),
        "A change must have either put with text or base64, or delete.");
    ValuePath path = ValuePath.of(mount, change.put().or(change::delete).orElseThrow());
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

  private Operation<Response> watch(Call call) {
    return reads
        .watch(prefix(call), call.number("after"))
        .map(
            feed ->
                Response.stream(
                    "application/x-ndjson", () -> feed.next().thenApply(ValueRoutes::lines)));
  }

  private static ValuePrefix prefix(Call call) {
    return new ValuePrefix(call.mount(), call.parameter("prefix").orElse(""));
  }

  private static Bytes lines(ChangeFeed.Batch batch) {
    List<ValueApi.ChangeEvent> lines =
        batch.events().isEmpty()
            ? List.of(
                new ValueApi.ChangeEvent(
                    batch.revision(), Optional.empty(), Optional.empty(), Optional.empty()))
            : Lists.transform(batch.events(), ValueRoutes::line);
    return Bytes.utf8(lines.stream().map(Json::write).collect(joining("\n", "", "\n")));
  }

  private static ValueApi.ChangeEvent line(FeedEvent event) {
    return new ValueApi.ChangeEvent(
        event.revision(),
        Optional.of(event.value().name().value()),
        Optional.of(event.value().version()),
        Optional.of(event.value().deleted() ? "deleted" : "stored"));
  }

  private static ValueApi.Version describe(ValueName name, ValueVersion version) {
    return new ValueApi.Version(
        name.value(),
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
