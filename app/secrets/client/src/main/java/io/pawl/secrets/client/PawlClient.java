// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import com.google.common.base.CharMatcher;
import com.google.common.primitives.Longs;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.CheckReturnValue;
import io.pawl.core.internal.protocol.Api;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.Bytes;
import io.pawl.operator.Call;
import io.pawl.operator.HttpTransport;
import io.pawl.secrets.api.Condition;
import io.pawl.secrets.api.Problems;
import io.pawl.secrets.api.SecretPath;
import io.pawl.secrets.api.ValueApi;
import io.pawl.secrets.api.error.KvError;
import io.pawl.secrets.client.WriteResult.Written;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A client for a Pawl cluster. Thread-safe.
 *
 * <pre>{@code
 * try (PawlClient pawl = PawlClient.connect("http://127.0.0.1:8001")) {
 *   pawl.put("secret/app/db/password", "s3cret");
 *   String password = pawl.get("secret/app/db/password").orElseThrow().text();
 * }
 * }</pre>
 *
 * <p>Every path and prefix starts with its KV mount, and so does every name that the client
 * returns.
 *
 * <p>Any member can serve any request. The client retries against the other members until it gets a
 * response or its timeout expires. Writes to values carry an idempotency key, so they take effect
 * at most once.
 *
 * <p>Every failure throws a {@link Fault}. Its sentinel is {@code OUTCOME_UNKNOWN} if the client
 * cannot tell whether a write was committed. A condition that does not hold is not a failure, so
 * conditional writes return a {@link WriteResult}.
 */
@CheckReturnValue
public final class PawlClient implements AutoCloseable {
  private static final String ETAG = "ETag";
  private static final String VERSION = "Pawl-Version";

  private final HttpTransport transport;
  private final Set<Watch> watches = ConcurrentHashMap.newKeySet();

  private PawlClient(HttpTransport transport) {
    this.transport = transport;
  }

  /**
   * One version of a value.
   *
   * @param mediaType the media type of the content
   * @param revision the revision that wrote this version; use it in a {@link Condition}
   */
  public record Value(Bytes bytes, String mediaType, long version, long revision) {
    /** Returns the content, decoded as UTF-8. */
    public String text() {
      return new String(bytes.toArray(), StandardCharsets.UTF_8);
    }

    /** Returns one of the {@link #fields}, or empty if there is no such field. */
    public Optional<String> field(String name) {
      return Optional.ofNullable(fields().get(name));
    }

    /**
     * Returns the fields of a JSON object, which is how Vault clients store secrets, or an empty
     * map for any other content. A field that is not a string is returned as JSON.
     */
    public Map<String, String> fields() {
      Map<String, String> fields = new LinkedHashMap<>();
      for (Map.Entry<?, ?> field : jsonObject().orElse(Map.of()).entrySet()) {
        String text =
            field.getValue() instanceof String string ? string : Json.write(field.getValue());
        fields.put(String.valueOf(field.getKey()), text);
      }
      return Collections.unmodifiableMap(fields);
    }

    /** Returns the fields with their JSON types, or empty if the content is not a JSON object. */
    public Optional<Map<?, ?>> jsonObject() {
      try {
        return Json.read(bytes.decodeUtf8().orElse("")) instanceof Map<?, ?> object
            ? Optional.of(object)
            : Optional.empty();
      } catch (Fault notJson) {
        return Optional.empty();
      }
    }
  }

  /** A write or deletion of a value, as reported by a watch. */
  public record Event(long revision, String name, long version, boolean deleted) {}

  /**
   * Creates a client for a cluster on localhost, without TLS. See {@link
   * ClientSettings#of(String)}.
   */
  public static PawlClient connect(String addresses) {
    return connect(ClientSettings.of(addresses));
  }

  /** Creates a client. No connection is opened until the first request. */
  public static PawlClient connect(ClientSettings settings) {
    return new PawlClient(new HttpTransport(settings.toConnection()));
  }

  private <T> T at(String path, Function<SecretPath, T> request) {
    return KvMountTable.at(transport, path, request);
  }

  /** Returns the current version of a value, or empty if it does not exist or was deleted. */
  public Optional<Value> get(String path) {
    return at(path, it -> getValue(Calls.valueTarget(it)));
  }

  /** Returns the given version of a value, or empty if it does not exist or was deleted. */
  public Optional<Value> get(String path, long version) {
    return at(path, it -> getValue(Calls.valueTarget(it) + "&version=" + version));
  }

  private Optional<Value> getValue(String target) {
    HttpResponse<byte[]> response = transport.send(Call.get(target));
    return exists(response)
        ? Optional.of(
            new Value(
                Bytes.wrap(response.body()),
                response.headers().firstValue("Content-Type").orElse(""),
                longHeader(response, VERSION),
                longHeader(response, ETAG)))
        : Optional.empty();
  }

  /** Unconditionally stores a string as a new version, with the media type {@code text/plain}. */
  @CanIgnoreReturnValue
  public Written put(String path, String text) {
    return put(path, text.getBytes(StandardCharsets.UTF_8), "text/plain", Condition.NONE).orThrow();
  }

  /**
   * Stores bytes as a new version if the condition holds.
   *
   * @param mediaType the media type that reads will report
   */
  public WriteResult put(String path, byte[] bytes, String mediaType, Condition condition) {
    Map<String, String> headers = Map.of("Content-Type", mediaType);
    return writeValue(
        path,
        it -> new Call("PUT", Calls.valueTarget(it), Bytes.copyOf(bytes), headers),
        condition);
  }

  /** Soft-deletes a value. Use {@link #undo} to restore it. */
  public WriteResult delete(String path, Condition condition) {
    return writeValue(path, it -> Call.of("DELETE", Calls.valueTarget(it)), condition);
  }

  /** Permanently deletes a value and all of its versions. */
  public WriteResult deleteWithHistory(String path, Condition condition) {
    return writeValue(
        path, it -> Call.of("DELETE", Calls.valueTarget(it) + "&history=true"), condition);
  }

  /**
   * Rolls a value back by writing its previous version as a new one. If the value was deleted,
   * restores the deleted version.
   */
  public WriteResult undo(String path, Condition condition) {
    return writeValue(path, it -> Call.of("POST", Calls.valueTarget(it) + "&undo=true"), condition);
  }

  private WriteResult writeValue(
      String path, Function<SecretPath, Call> call, Condition condition) {
    WriteResult result =
        at(path, it -> write(Calls.onlyIf(condition, call.apply(it)), PawlClient::version));
    // Even an unconditional undo can lose a race. Its caller expects no conflict, so throw instead.
    return condition.equals(Condition.NONE) ? result.orThrow() : result;
  }

  private static Written version(HttpResponse<byte[]> done) {
    return new Written(longHeader(done, ETAG), longHeader(done, VERSION));
  }

  /** Applies changes in one mount atomically: either all of them take effect, or none does. */
  public WriteResult apply(List<ValueApi.Change> changes) {
    if (changes.stream().map(it -> new SecretPath(it.name()).root()).distinct().count() != 1) {
      throw CoreError.INPUT_MALFORMED.fault(
          "A transaction needs changes, and their paths must all start with the same mount.");
    }
    ValueApi.Transaction body =
        new ValueApi.Transaction(
            changes.stream().map(it -> it.withName(new SecretPath(it.name()).rest())).toList());
    return at(
        changes.get(0).name(),
        it ->
            write(
                Call.of("POST", Calls.inMountOf(it, "/v1/transactions"), body),
                PawlClient::revision));
  }

  private static Written revision(HttpResponse<byte[]> done) {
    return new Written(Json.readResponse(done.body(), Api.WriteResponse.class).revision(), 0);
  }

  /** Returns the retained versions of a value, oldest first, or an empty list if there are none. */
  public List<ValueApi.Version> history(String path) {
    return at(path, this::history).stream().map(version -> version.withName(path)).toList();
  }

  private List<ValueApi.Version> history(SecretPath path) {
    HttpResponse<byte[]> response =
        transport.send(Call.get(Calls.valueTarget(path) + "&history=true"));
    return exists(response)
        ? Json.readResponse(response.body(), ValueApi.History.class).versions()
        : List.of();
  }

  /** Lists the values under a prefix, sorted by path. Pages are fetched lazily. */
  public Stream<ValueApi.Version> list(String prefix) {
    return at(prefix, this::list);
  }

  private Stream<ValueApi.Version> list(SecretPath prefix) {
    return transport
        .pages(
            ValueApi.Page.class,
            Calls.prefixTarget("/v1/values", prefix) + "&after=",
            ValueApi.Page::next)
        .flatMap(page -> page.values().stream())
        .map(version -> version.withName(prefix.root() + version.name()));
  }

  /** Watches a prefix, starting at the current revision. See {@link #watch(String, long)}. */
  public Stream<Event> watch(String prefix) {
    return watch(prefix, transport.revision());
  }

  /**
   * Watches the values under a prefix. The stream blocks until the next event, and ends when it or
   * this client is closed.
   *
   * <p>The stream fails with {@code CHANGES_FORGOTTEN} if the cluster no longer retains the
   * requested revisions. In that case, read the values again and start a new watch.
   *
   * @param afterRevision only changes after this revision are reported
   */
  public Stream<Event> watch(String prefix, long afterRevision) {
    Watch watch = new Watch(transport, new SecretPath(prefix), afterRevision);
    watches.add(watch);
    return Stream.generate(watch::next)
        .takeWhile(Objects::nonNull)
        .onClose(
            () -> {
              watches.remove(watch);
              watch.close();
            });
  }

  /** Returns the cluster's data encryption keys and their usage, without key material. */
  public KeyApi.KeyList keys() {
    return cluster().keys();
  }

  /** Generates a new key and makes it the active one for the given purpose. */
  public KeyApi.RotateResponse rotateKey(Purpose purpose) {
    return cluster().rotateKey(purpose);
  }

  /** Rewraps all keys with the members' new KEK. Once this returns, no member needs the old one. */
  public KeyApi.RewrapResponse rewrapKeys() {
    return cluster().rewrapKeys();
  }

  /**
   * Replaces every key of the cluster, and erases from the members' files what has been removed.
   *
   * @param listener receives the progress before each step
   */
  public void rekey(Consumer<KeyApi.RekeyProgress> listener) {
    cluster().rekey(listener);
  }

  /**
   * Makes the cluster rotate both active keys whenever they reach this age. Zero turns that off.
   */
  public void scheduleRotation(Duration period) {
    cluster().scheduleRotation(period);
  }

  /**
   * Removes keys from the cluster for good, and from every member's files.
   *
   * @throws Fault {@code KEY_ACTIVE}, {@code KEY_IN_USE} or {@code KEY_IN_LOG} if one is still
   *     needed. Those before it may then remain in the files
   */
  public void retireKey(DekId... keys) {
    cluster().retireKeys(List.of(keys));
  }

  /**
   * Returns a cipher for files under a transit key.
   *
   * @param transitMount the path of the mount, usually {@code transit}
   */
  public FileCipher fileCipher(String transitMount, String key) {
    return new FileCipher(transitCipher(transitMount, key));
  }

  /** Like {@link #fileCipher}, for small messages, which the cluster encrypts itself. */
  public TransitCipher transitCipher(String transitMount, String key) {
    return new TransitCipher(transport, transitMount, key);
  }

  /** Returns the client for tokens and permissions. */
  public AccessControl access() {
    return new AccessControl(transport);
  }

  /** Returns the client for members, writers, recovery and backups. */
  public ClusterAdmin cluster() {
    return new ClusterAdmin(transport);
  }

  /** Returns the client for Vault's API. */
  public VaultApiClient vaultApi() {
    return new VaultApiClient(transport);
  }

  /**
   * Closes all watches, and stops renewing the token. Subsequent requests throw {@link
   * IllegalStateException}.
   */
  @Override
  public void close() {
    watches.forEach(Watch::close);
    transport.close();
  }

  private static long longHeader(HttpResponse<byte[]> response, String header) {
    return response
        .headers()
        .firstValue(header)
        .map(CharMatcher.is('"')::trimFrom)
        .map(Longs::tryParse)
        .orElseThrow(() -> Problems.fromResponse(response));
  }

  /** Returns whether the requested resource exists. Throws for any other error response. */
  private static boolean exists(HttpResponse<byte[]> response) {
    if (response.statusCode() == 200) {
      return true;
    }
    Fault problem = Problems.fromResponse(response);
    if (problem.sentinel().isAnyOf(KvError.VALUE_UNKNOWN, KvError.VERSION_UNKNOWN)) {
      return false;
    }
    throw problem;
  }

  private WriteResult write(Call call, Function<HttpResponse<byte[]>, Written> parse) {
    HttpResponse<byte[]> response = transport.send(call);
    if (response.statusCode() < 300) {
      return parse.apply(response);
    }
    Fault problem = Problems.fromResponse(response);
    if (problem.sentinel() == KvError.VERSION_MISMATCH) {
      return new WriteResult.Conflict(problem.detail());
    }
    throw problem.sentinel() == CoreError.REQUEST_FORGOTTEN
        ? new Fault(CoreError.OUTCOME_UNKNOWN, problem.detail(), problem)
        : problem;
  }
}
