// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit.http;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.transit.service.Ciphertext;
import io.pawl.secrets.features.transit.service.TransitKeyPath;
import io.pawl.secrets.features.transit.service.TransitService;
import io.pawl.secrets.features.transit.service.TransitService.Item;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.http.vault.Fields;
import io.pawl.secrets.server.http.vault.VaultResponse;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.pipeline.Outcome;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Permission;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Encryption and decryption in a transit mount. No error quotes what the client sent. */
public record TransitRoutes(TransitService transit) {
  private static final String PREFIX = "vault:v";
  private static final int MAX_BATCH_SIZE = 1000;

  /**
   * How an endpoint reads its items, processes them, and renders each result.
   *
   * @param reportsFailures whether a failed item changes the status of its batch
   */
  private record Endpoint<I, R>(
      Function<Fields, I> content,
      BiFunction<TransitKeyPath, List<Supplier<Item<I>>>, Operation<List<Outcome<R>>>> operation,
      Function<R, Map<String, Object>> fields,
      boolean reportsFailures) {}

  public void addTo(Routes routes) {
    Endpoint<Bytes, Ciphertext> encrypt =
        new Endpoint<>(TransitRoutes::plaintext, transit::encrypt, TransitRoutes::encrypted, true);
    Endpoint<Ciphertext, Bytes> decrypt =
        new Endpoint<>(TransitRoutes::ciphertext, transit::decrypt, TransitRoutes::decrypted, true);
    Endpoint<Ciphertext, Ciphertext> rewrap =
        new Endpoint<>(TransitRoutes::ciphertext, transit::rewrap, TransitRoutes::encrypted, false);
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
        CoreError.INPUT_MALFORMED.fault(
            "Pawl's transit engine supports only keys, encrypt, decrypt, rewrap and datakey. It does not sign, hash, import or export."));
  }

  private static <I, R> Operation<Response> serve(Endpoint<I, R> endpoint, Call call) {
    TransitKeyPath path = TransitKeyRoutes.path(call);
    return Fields.read(
        call,
        fields -> {
          TransitKeyRoutes.requireKeyType(fields);
          // Some clients repeat the name of the key. Only the one in the path counts.
          fields.ignore("name");
          Optional<Integer> partialFailure = partialFailureStatus(fields);
          Optional<Object> batch = fields.raw("batch_input");
          if (batch.isEmpty()) {
            return single(endpoint, path, item(endpoint.content().apply(fields), fields));
          }
          // Some clients cannot omit these.
          fields.ignore("plaintext", "ciphertext");
          return batch(endpoint, path, batch.get(), partialFailure);
        });
  }

  private static Optional<Integer> partialFailureStatus(Fields fields) {
    Optional<Long> status = fields.number("partial_failure_response_code");
    checkArgument(
        status.stream().allMatch(Response::allowsBody),
        "partial_failure_response_code must be an HTTP status that allows a body.");
    return status.map(Long::intValue);
  }

  private static <I, R> Operation<Response> single(
      Endpoint<I, R> endpoint, TransitKeyPath path, Item<I> item) {
    return endpoint
        .operation()
        .apply(path, List.of(() -> item))
        .map(outcomes -> VaultResponse.data(endpoint.fields().apply(outcomes.get(0).orThrow())));
  }

  private static <I, R> Operation<Response> batch(
      Endpoint<I, R> endpoint,
      TransitKeyPath path,
      Object batch,
      Optional<Integer> partialFailure) {
    List<?> inputs = batch instanceof List<?> list ? list : List.of();
    checkArgument(
        !inputs.isEmpty() && inputs.size() <= MAX_BATCH_SIZE,
        "batch_input must be a list of 1 to %s objects.",
        MAX_BATCH_SIZE);
    return endpoint
        .operation()
        .apply(path, inputs.stream().map(input -> parser(endpoint, input)).toList())
        .map(outcomes -> respond(endpoint, inputs, outcomes, partialFailure));
  }

  private static <I> Supplier<Item<I>> parser(Endpoint<I, ?> endpoint, @Nullable Object input) {
    return () ->
        Fields.read(
            "An item",
            input,
            fields -> {
              fields.ignore("reference");
              return item(endpoint.content().apply(fields), fields);
            });
  }

  private static <R> Response respond(
      Endpoint<?, R> endpoint,
      List<?> inputs,
      List<Outcome<R>> outcomes,
      Optional<Integer> partialFailure) {
    List<Map<String, Object>> results = new ArrayList<>();
    int failures = 0;
    for (int i = 0; i < inputs.size(); i++) {
      Map<String, Object> result = new TreeMap<>(Map.of("reference", reference(inputs.get(i))));
      if (outcomes.get(i) instanceof Outcome.Failure<R> failure) {
        result.put("error", failure.fault().detail());
        failures++;
      } else {
        result.putAll(endpoint.fields().apply(outcomes.get(i).orThrow()));
      }
      results.add(result);
    }
    int status = 200;
    if (failures > 0 && endpoint.reportsFailures()) {
      status = failures < inputs.size() ? partialFailure.orElse(400) : 400;
    }
    return VaultResponse.of(status, Map.of("batch_results", results));
  }

  private static String reference(@Nullable Object input) {
    return input instanceof Map<?, ?> object && object.get("reference") instanceof String text
        ? text
        : "";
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
