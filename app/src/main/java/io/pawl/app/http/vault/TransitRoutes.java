// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.http.vault;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.app.http.Call;
import io.pawl.app.http.Response;
import io.pawl.app.http.Routes;
import io.pawl.app.pipeline.Operation;
import io.pawl.app.pipeline.Outcome;
import io.pawl.app.pipeline.Pipeline;
import io.pawl.app.service.transit.Ciphertext;
import io.pawl.app.service.transit.KeyPath;
import io.pawl.app.service.transit.TransitService;
import io.pawl.app.service.transit.TransitService.Item;
import io.pawl.domain.access.Capability;
import io.pawl.domain.access.Permission;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Encryption and decryption in a transit mount. No error quotes what the client sent. */
record TransitRoutes(TransitService transit) {
  private static final String PREFIX = "vault:v";

  /** The copies of a request's content on its way to the response. */
  private static final int BYTES_PER_BODY_BYTE = 6;

  /** An item of a batch, or why it is malformed. */
  private record Input<T>(Outcome<Item<T>> item, String reference) {}

  /** How an endpoint reads its items, processes them, and renders each result. */
  private record Endpoint<I, R>(
      Function<Fields, I> content,
      BiFunction<KeyPath, List<Item<I>>, Operation<List<Outcome<R>>>> operation,
      Function<R, Map<String, Object>> fields,
      int statusOfFailedItems) {}

  void addTo(Routes routes) {
    var encrypt =
        new Endpoint<>(TransitRoutes::plaintext, transit::encrypt, TransitRoutes::encrypted, 400);
    var decrypt =
        new Endpoint<>(TransitRoutes::ciphertext, transit::decrypt, TransitRoutes::decrypted, 400);
    var rewrap =
        new Endpoint<>(TransitRoutes::ciphertext, transit::rewrap, TransitRoutes::encrypted, 200);
    routes.post("{transit}/encrypt/+", call -> serve(encrypt, call));
    routes.post("{transit}/decrypt/+", call -> serve(decrypt, call));
    routes.post("{transit}/rewrap/+", call -> serve(rewrap, call));
    routes.post("{transit}/datakey/plaintext/+", call -> dataKey(call, true));
    routes.post("{transit}/datakey/wrapped/+", call -> dataKey(call, false));
    routes.get("{transit}/*", TransitRoutes::unsupported);
    routes.post("{transit}/*", TransitRoutes::unsupported);
  }

  private static Operation<Response> unsupported(Call call) {
    return Operation.refusedAfterBarrier(
        Permission.on(call.mount().path() + call.wildcard(), Capability.values()),
        new Fault(
            Sentinel.INPUT_MALFORMED,
            "Pawl's transit engine supports only keys, encrypt, decrypt, rewrap and datakey. It does not sign, hash, import or export."));
  }

  private static <I, R> Operation<Response> serve(Endpoint<I, R> endpoint, Call call) {
    KeyPath path = TransitKeyRoutes.path(call);
    call.reserve((long) BYTES_PER_BODY_BYTE * call.body().length());
    return Fields.read(
        call,
        fields -> {
          TransitKeyRoutes.requireKeyType(fields);
          Optional<Long> partialFailure = fields.number("partial_failure_response_code");
          return fields
              .raw("batch_input")
              .map(batch -> batch(endpoint, path, inputs(endpoint, batch), partialFailure))
              .orElseGet(() -> single(endpoint, path, fields));
        });
  }

  private static <I, R> Operation<Response> single(
      Endpoint<I, R> endpoint, KeyPath path, Fields fields) {
    return endpoint
        .operation()
        .apply(path, List.of(item(endpoint.content().apply(fields), fields)))
        .map(outcomes -> VaultResponse.data(endpoint.fields().apply(outcomes.get(0).orThrow())));
  }

  private static <I> List<Input<I>> inputs(Endpoint<I, ?> endpoint, Object batch) {
    checkArgument(
        batch instanceof List<?> list
            && !list.isEmpty()
            && list.size() <= TransitService.MAX_BATCH_SIZE,
        "batch_input must be a list of 1 to %s objects.",
        TransitService.MAX_BATCH_SIZE);
    return ((List<?>) batch).stream().map(json -> input(endpoint, json)).toList();
  }

  private static <I> Input<I> input(Endpoint<I, ?> endpoint, @Nullable Object json) {
    String reference =
        json instanceof Map<?, ?> object && object.get("reference") instanceof String text
            ? text
            : "";
    try {
      Item<I> item =
          Fields.read(
              "An item",
              json,
              fields -> {
                fields.ignore("reference");
                return item(endpoint.content().apply(fields), fields);
              });
      return new Input<>(new Outcome.Success<>(item), reference);
    } catch (IllegalArgumentException e) {
      return new Input<>(new Outcome.Failure<>(Pipeline.faultOf(e), Optional.empty()), reference);
    }
  }

  private static <I, R> Operation<Response> batch(
      Endpoint<I, R> endpoint, KeyPath path, List<Input<I>> inputs, Optional<Long> partialFailure) {
    checkArgument(
        partialFailure
            .map(status -> status >= 200 && status <= 599 && status != 204 && status != 304)
            .orElse(true),
        "partial_failure_response_code must be an HTTP status that allows a body.");
    List<Item<I>> wellFormed =
        inputs.stream()
            .map(Input::item)
            .filter(Outcome.Success.class::isInstance)
            .map(Outcome::orThrow)
            .toList();
    return endpoint
        .operation()
        .apply(path, wellFormed)
        .map(outcomes -> respond(endpoint, inputs, outcomes.iterator(), partialFailure));
  }

  private static <I, R> Response respond(
      Endpoint<I, R> endpoint,
      List<Input<I>> inputs,
      Iterator<Outcome<R>> outcomes,
      Optional<Long> partialFailure) {
    List<Map<String, Object>> results = new ArrayList<>();
    int failures = 0;
    for (Input<I> input : inputs) {
      Map<String, Object> result = new TreeMap<>(Map.of("reference", input.reference()));
      Outcome<R> outcome =
          input.item() instanceof Outcome.Failure<?> malformed
              ? new Outcome.Failure<>(malformed.fault(), Optional.empty())
              : outcomes.next();
      if (outcome instanceof Outcome.Failure<R> failure) {
        result.put("error", failure.fault().detail());
        failures++;
      } else {
        result.putAll(endpoint.fields().apply(outcome.orThrow()));
      }
      results.add(result);
    }
    int status = failures == 0 ? 200 : endpoint.statusOfFailedItems();
    if (failures > 0 && failures < inputs.size()) {
      status = partialFailure.map(Long::intValue).orElse(status);
    }
    return VaultResponse.of(status, Map.of("batch_results", results), null);
  }

  private Operation<Response> dataKey(Call call, boolean revealsPlaintext) {
    Item<Long> bits = Fields.read(call, fields -> item(fields.number("bits").orElse(256L), fields));
    return transit
        .dataKey(TransitKeyRoutes.path(call), revealsPlaintext, bits)
        .map(
            key -> {
              Map<String, Object> data = new TreeMap<>(encrypted(key.ciphertext()));
              key.plaintext().map(TransitRoutes::decrypted).ifPresent(data::putAll);
              return VaultResponse.data(data);
            });
  }

  private static <T> Item<T> item(T content, Fields fields) {
    return new Item<>(
        content,
        base64("associated_data", fields.string("associated_data").orElse("")),
        fields.number("key_version").orElse(0L));
  }

  private static Bytes plaintext(Fields fields) {
    return base64(
        "plaintext",
        fields
            .string("plaintext")
            .orElseThrow(() -> new IllegalArgumentException("missing plaintext to encrypt.")));
  }

  private static Ciphertext ciphertext(Fields fields) {
    String text = fields.required("ciphertext");
    checkArgument(text.startsWith(PREFIX), "invalid ciphertext: no prefix.");
    int colon = text.indexOf(':', PREFIX.length());
    checkArgument(colon > 0, "invalid ciphertext: wrong number of fields.");
    long version =
        Fields.parseNumber("The ciphertext's version", text.substring(PREFIX.length(), colon));
    return new Ciphertext(version, base64("ciphertext", text.substring(colon + 1)));
  }

  /** Ignores line breaks, as Vault does, because the {@code base64} command inserts them. */
  private static Bytes base64(String field, String text) {
    try {
      return Bytes.wrap(Base64.getDecoder().decode(text.replace("\n", "").replace("\r", "")));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("failed to base64-decode %s.".formatted(field));
    }
  }

  private static Map<String, Object> encrypted(Ciphertext ciphertext) {
    String text = PREFIX + ciphertext.version() + ":" + base64(ciphertext.envelope());
    return Map.of("ciphertext", text, "key_version", ciphertext.version());
  }

  private static Map<String, Object> decrypted(Bytes plaintext) {
    return Map.of("plaintext", base64(plaintext));
  }

  private static String base64(Bytes bytes) {
    return Base64.getEncoder().encodeToString(bytes.toArray());
  }
}
