// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.pawl.core.internal.protocol.Api;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.OperatorApi;
import io.pawl.core.internal.protocol.Problem;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.peers.Promise;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// JSON, and its binding to every message that members and operators exchange. Whatever is accepted
/// must survive being written and read again.
final class JsonTarget implements FuzzTarget {
  private static final ImmutableList<Class<? extends Record>> MESSAGES =
      Stream.concat(
              Stream.of(Problem.class, Promise.class),
              Stream.of(Api.class, KeyApi.class, MemberApi.class, OperatorApi.class)
                  .flatMap(api -> Stream.of(api.getClasses())))
          .filter(Class::isRecord)
          .sorted(Comparator.comparing(Class::getName))
          .<Class<? extends Record>>map(type -> type.asSubclass(Record.class))
          .collect(ImmutableList.toImmutableList());

  private static final ImmutableMap<Type, Object> SCALARS =
      ImmutableMap.of(
          boolean.class,
          true,
          int.class,
          1,
          Integer.class,
          1,
          long.class,
          2L,
          Long.class,
          2L,
          String.class,
          "a",
          Bytes.class,
          Bytes.ofHex("00ff"),
          Instant.class,
          Instant.EPOCH);

  /// One example of each message, with all of its fields, and the rest of JSON's syntax.
  @Override
  public List<Bytes> seeds() {
    return Stream.concat(
            MESSAGES.stream().map(JsonTarget::exampleOf).map(Json::write),
            Stream.of("[null, true, -1.5e3, 18446744073709551616, {\"\\ud83d\\ude00\": \"\\n\"}]"))
        .map(Bytes::utf8)
        .toList();
  }

  private static Object exampleOf(Type type) {
    if (type instanceof ParameterizedType container) {
      Object element = exampleOf(container.getActualTypeArguments()[0]);
      return container.getRawType() == Optional.class ? Optional.of(element) : List.of(element);
    }
    Class<?> plain = (Class<?>) type;
    if (plain.isEnum()) {
      return plain.getEnumConstants()[0];
    }
    if (plain.isRecord()) {
      return exampleOfRecord(plain);
    }
    return requireNonNull(SCALARS.get(plain), () -> "Add an example of " + plain + " to SCALARS.");
  }

  private static Object exampleOfRecord(Class<?> type) {
    List<RecordComponent> fields = List.of(type.getRecordComponents());
    try {
      return type.getConstructor(
              fields.stream().map(RecordComponent::getType).toArray(Class[]::new))
          .newInstance(fields.stream().map(field -> exampleOf(field.getGenericType())).toArray());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("Cannot create an example of " + type, e);
    }
  }

  @Override
  public void test(Bytes input) {
    String text = new String(input.toArray(), UTF_8);
    Optional<String> written = Errors.unlessRejected(() -> Json.write(Json.read(text)));
    if (written.isEmpty()) {
      return;
    }
    assertThat(Json.write(Json.read(written.get()))).isEqualTo(written.get());
    for (Class<? extends Record> type : MESSAGES) {
      Errors.unlessRejected(() -> Json.read(input.toArray(), type))
          .ifPresent(JsonTarget::assertRoundTrips);
      Errors.unlessRejected(() -> Json.readResponse(input.toArray(), type))
          .ifPresent(JsonTarget::assertRoundTrips);
    }
  }

  private static void assertRoundTrips(Record value) {
    assertThat(Json.read(Json.write(value), value.getClass())).isEqualTo(value);
  }
}
