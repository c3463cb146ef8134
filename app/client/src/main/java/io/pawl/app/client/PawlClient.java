// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import com.google.common.base.CharMatcher;
import com.google.common.primitives.Longs;
import com.google.common.util.concurrent.Uninterruptibles;
import com.google.errorprone.annotations.CheckReturnValue;
import io.pawl.app.client.Exchange.Call;
import io.pawl.app.json.Json;
import io.pawl.domain.LogPosition;
import io.pawl.domain.Result;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.value.ValueChange.Condition;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.writer.NodeName;
import io.pawl.domain.writer.Registration;
import io.pawl.domain.writer.WriterRow;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Stores values in a cluster, and reads them.
 *
 * <pre>{@code
 * try (PawlClient pawl = PawlClient.connect("http://127.0.0.1:8001")) {
 *   pawl.put("app/db/password", "s3cret").orThrow();
 *   String password = pawl.get("app/db/password").orElseThrow().text();
 * }
 * }</pre>
 *
 * <p>Any member takes any request. The client repeats a request at the other members until there is
 * an answer, or the time is up. A change takes effect once, however often it is repeated.
 *
 * <p>A change returns a {@link Result}: done, refused, or unknown if no member has answered in
 * time. {@link Result#orThrow} is for callers that expect no refusal. Every other failure is a
 * {@link Fault}, with {@code NO_LEADER} if no member answers a question in time. Thread-safe.
 */
@CheckReturnValue
public final class PawlClient implements AutoCloseable {
  private static final String VALUES = "/v1/values";
  private static final String KEYS = "/v1/keys";
  private static final String WRITERS = "/v1/writers";
  private static final String ETAG = "ETag";
  private static final String VERSION = "Pawl-Version";

  private static final Duration PAUSE = Duration.ofMillis(20);

  private final Exchange exchange;
  private final Set<Watch> watches = ConcurrentHashMap.newKeySet();

  private PawlClient(ClientSettings settings) {
    this.exchange = new Exchange(settings);
  }

  /**
   * A value.
   *
   * @param type the media type
   * @param revision the one that stored it, for a {@link Condition}
   */
  public record Value(Bytes bytes, String type, long version, long revision) {
    public String text() {
      return new String(bytes.toArray(), StandardCharsets.UTF_8);
    }
  }

  /** A change of a value, made by any client. */
  public record Event(long revision, String name, long version, boolean deleted) {}

  /** Connects to a cluster on this machine. */
  public static PawlClient connect(String addresses) {
    return connect(ClientSettings.of(addresses));
  }

  public static PawlClient connect(ClientSettings settings) {
    return new PawlClient(settings);
  }

  /** The current version; empty if there is no value. */
  public Optional<Value> get(String name) {
    return value(Call.path(VALUES, name));
  }

  /** An older version; empty if the value does not have it any more. */
  public Optional<Value> get(String name, long version) {
    return value(Call.path(VALUES, name) + "?version=" + version);
  }

  private Optional<Value> value(String target) {
    HttpResponse<byte[]> response = exchange.send(Call.get(target));
    return found(response)
        ? Optional.of(
            new Value(
                Bytes.owning(response.body()),
                response.headers().firstValue("Content-Type").orElse(""),
                number(response, VERSION),
                number(response, ETAG)))
        : Optional.empty();
  }

  /** Stores a text, whatever the value was before. */
  public Result put(String name, String text) {
    return put(name, text.getBytes(StandardCharsets.UTF_8), "text/plain", Condition.NONE);
  }

  /**
   * Stores bytes as a new version.
   *
   * @param type the media type that a get returns with them
   */
  public Result put(String name, byte[] bytes, String type, Condition condition) {
    return change(
        new Call("PUT", Call.path(VALUES, name), Bytes.copyOf(bytes), Map.of("Content-Type", type)),
        condition);
  }

  /** Deletes a value. It can be brought back with {@link #undo}. */
  public Result delete(String name, Condition condition) {
    return change(Call.of("DELETE", Call.path(VALUES, name)), condition);
  }

  /** Removes a value with all its versions, for good. */
  public Result deleteWithHistory(String name, Condition condition) {
    return change(Call.of("DELETE", Call.path(VALUES, name) + "?history=true"), condition);
  }

  /**
   * Stores the version before the current one again, as a new version. After a deletion, the
   * deleted version.
   */
  public Result undo(String name, Condition condition) {
    return change(Call.of("POST", Call.path(VALUES, name) + "?undo=true"), condition);
  }

  private Result change(Call call, Condition condition) {
    return result(
        call.onlyIf(condition), done -> new Result.Done(number(done, ETAG), number(done, VERSION)));
  }

  /** Makes all changes, or none. */
  public Result apply(List<Api.Change> changes) {
    return result(
        Call.of("POST", "/v1/transactions", new Api.Transaction(changes)), PawlClient::revision);
  }

  private static Result.Done revision(HttpResponse<byte[]> done) {
    return new Result.Done(Json.readAnswer(done.body(), Api.Changed.class).revision(), 0);
  }

  /** The versions of a value, oldest first; empty if there are none. */
  public List<Api.Version> history(String name) {
    HttpResponse<byte[]> response =
        exchange.send(Call.get(Call.path(VALUES, name) + "?history=true"));
    return found(response)
        ? Json.readAnswer(response.body(), Api.History.class).versions()
        : List.of();
  }

  /** The values whose names begin like this, in the order of their names. Reads them in parts. */
  public Stream<Api.Version> list(String prefix) {
    return pages(
            after ->
                read(
                    Api.Page.class,
                    Call.get("%s?prefix=%s&after=%s".formatted(VALUES, Call.query(prefix), after))),
            Api.Page::next)
        .flatMap(page -> page.values().stream());
  }

  /** Follows the next changes, see {@link #watch(String, long)}. */
  public Stream<Event> watch(String prefix) {
    return watch(prefix, exchange.revision());
  }

  /**
   * Follows the changes of values whose names begin like this. The stream waits for the next
   * change, and ends when it or the client is closed.
   *
   * <p>Fails with {@code CHANGES_FORGOTTEN} if the cluster does not know all changes any more: then
   * read the values again.
   *
   * @param after begins with the changes after this revision
   */
  public Stream<Event> watch(String prefix, long after) {
    Watch watch = new Watch(exchange, prefix, after);
    watches.add(watch);
    return Stream.generate(watch::next)
        .takeWhile(Objects::nonNull)
        .onClose(
            () -> {
              watches.remove(watch);
              watch.close();
            });
  }

  /** All keys, wrapped with the KEK. */
  public Api.Keys keys() {
    return read(Api.Keys.class, Call.get(KEYS));
  }

  /** Makes a new key, which seals from now on. */
  public Api.Rotated rotate(Purpose purpose) {
    return read(Api.Rotated.class, Call.of("POST", KEYS, new Api.Rotation(purpose)));
  }

  /** Wraps all keys with the KEK of the member that serves the call. */
  public Api.Rewrapped rewrap() {
    return read(Api.Rewrapped.class, Call.of("POST", KEYS + "/rewrap"));
  }

  /**
   * Encrypts the values that are under old keys again, in parts. Each element is a part that is
   * done.
   */
  public Stream<Api.Resealed> reseal() {
    return pages(
        after -> read(Api.Resealed.class, Call.of("POST", KEYS + "/reseal?after=" + after)),
        Api.Resealed::next);
  }

  /** The registered writers under a key, in the order of their slots. */
  public List<Api.Writer> writers(DekId key) {
    return read(Api.Writers.class, Call.get(WRITERS + "?key=" + key)).writers();
  }

  /** The row of this writer's slot, also if another writer owns it. */
  public Optional<WriterRow> writer(NodeName name, DekId key) {
    HttpResponse<byte[]> response =
        exchange.send(Call.get(Call.path(WRITERS, name.value()) + "?key=" + key));
    return found(response)
        ? Optional.of(Json.readAnswer(response.body(), Api.Writer.class).row())
        : Optional.empty();
  }

  /** Registers an epoch of the writer. The node in the registration is that of the name. */
  public Result register(NodeName name, Registration registration) {
    Api.Epoch epoch =
        new Api.Epoch(
            registration.dek().value(),
            registration.epoch().value(),
            registration.incarnation().toString());
    return result(
        Call.of("POST", Call.path(WRITERS, name.value()), epoch),
        done -> Json.readAnswer(done.body(), Api.Registered.class).toResult());
  }

  /** Who may do what. */
  public Access access() {
    return new Access(this);
  }

  /** All members, as each one sees itself. */
  public List<Api.Member> members() {
    return read(Api.Members.class, Call.get("/v1/members")).members();
  }

  /** The member that answers. Needs no leader. */
  public Api.Member status() {
    return read(Api.Member.class, Call.get("/v1/status"));
  }

  /** Writes a snapshot on the member that answers, and purges its log before it. */
  public LogPosition snapshot() {
    return read(LogPosition.class, exchange.sendOnce(Call.of("POST", "/v1/snapshot")));
  }

  /**
   * Removes a member. It may be down. When this returns, it takes no part any more.
   *
   * @throws Fault {@code MEMBER_UNKNOWN}, or {@code MEMBERS_MISSING}: the others could not go on
   */
  public void remove(String name) {
    Api.Member removed =
        members().stream()
            .filter(member -> member.name().equals(name))
            .findFirst()
            .orElseThrow(() -> new Fault(Sentinel.MEMBER_UNKNOWN, "Name: %s.".formatted(name)));
    var unused = read(Api.Changed.class, Call.of("DELETE", "/v1/members/" + removed.id()));
  }

  /** Founds a new cluster, of which the node at the first address is the first member. */
  public Api.Founded init() {
    return found("new");
  }

  /**
   * Founds a new cluster with everything that a backup has. The node must have the KEK of the old
   * cluster.
   */
  public Api.Founded init(Path backup) throws IOException {
    new BackupTransfer(exchange).send(backup);
    return found("backup");
  }

  /** Founds a new cluster from the node at the first address, after a majority was lost. */
  public Api.Founded recover() {
    return found("data");
  }

  private Api.Founded found(String source) {
    Api.Founded founded =
        read(Api.Founded.class, exchange.sendOnce(Call.of("POST", "/v1/cluster?from=" + source)));
    while (keys().keys().stream().noneMatch(key -> key.origin().isEmpty())) {
      // The first leader makes them.
      Uninterruptibles.sleepUninterruptibly(PAUSE);
    }
    return founded;
  }

  /**
   * Writes a backup of the whole cluster to a new file: values with all versions, writers, and
   * keys, which stay wrapped. It has everything that was acknowledged before this call.
   */
  public Api.Backup backup(Path file) throws IOException {
    return new BackupTransfer(exchange).receive(file);
  }

  /** Ends all watches. Later calls throw {@link IllegalStateException}. */
  @Override
  public void close() {
    watches.forEach(Watch::close);
    exchange.close();
  }

  private static long number(HttpResponse<byte[]> response, String header) {
    return response
        .headers()
        .firstValue(header)
        .map(CharMatcher.is('"')::trimFrom)
        .map(Longs::tryParse)
        .orElseThrow(() -> Failures.in(response));
  }

  /** Whether there is what was asked for. */
  private static boolean found(HttpResponse<byte[]> response) {
    if (response.statusCode() == 200) {
      return true;
    }
    Fault problem = Failures.in(response);
    return switch (problem.sentinel()) {
      case VALUE_UNKNOWN, VERSION_UNKNOWN, WRITER_UNKNOWN -> false;
      default -> throw problem;
    };
  }

  <T extends Record> T read(Class<T> type, Call call) {
    return read(type, exchange.send(call));
  }

  static <T extends Record> T read(Class<T> type, HttpResponse<byte[]> response) {
    if (response.statusCode() != 200) {
      throw Failures.in(response);
    }
    return Json.readAnswer(response.body(), type);
  }

  private Result result(Call call, Function<HttpResponse<byte[]>, Result.Done> done) {
    HttpResponse<byte[]> response;
    try {
      response = exchange.send(call);
    } catch (Fault fault) {
      if (fault.sentinel() == Sentinel.OUTCOME_UNKNOWN) {
        return new Result.Unknown();
      }
      throw fault;
    }
    if (response.statusCode() < 300) {
      return done.apply(response);
    }
    Fault problem = Failures.in(response);
    if (problem.sentinel() == Sentinel.REQUEST_FORGOTTEN) {
      return new Result.Unknown();
    }
    return new Result.Refused(problem.sentinel(), problem.detail());
  }

  /** Reads one page after the other, each when it is needed. */
  private static <P> Stream<P> pages(Function<String, P> read, Function<P, Optional<String>> next) {
    return Stream.iterate(
            Optional.of(read.apply("")),
            Optional::isPresent,
            (Optional<P> last) -> last.flatMap(next).map(Call::query).map(read))
        .map(Optional::orElseThrow);
  }
}
