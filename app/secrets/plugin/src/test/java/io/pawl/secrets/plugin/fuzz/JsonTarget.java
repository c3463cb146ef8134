// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.Api;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.Problem;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.peers.Promise;
import io.pawl.secrets.api.AccessApi;
import io.pawl.secrets.api.ClusterApi;
import io.pawl.secrets.api.Level;
import io.pawl.secrets.api.ValueApi;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * JSON, and its binding to every request and response of the API. Whatever is accepted must survive
 * being written and read again.
 */
final class JsonTarget implements FuzzTarget {
  private final List<Class<? extends Record>> types =
      Stream.concat(
              Stream.of(Problem.class, Promise.class),
              Stream.of(
                      Api.class,
                      ValueApi.class,
                      KeyApi.class,
                      AccessApi.class,
                      ClusterApi.class,
                      MemberApi.class)
                  .flatMap(api -> Stream.of(api.getClasses())))
          .filter(Class::isRecord)
          .sorted(Comparator.comparing(Class::getName))
          .<Class<? extends Record>>map(type -> type.asSubclass(Record.class))
          .toList();

  @Override
  public List<Bytes> seeds() {
    ValueApi.Change binary = ValueApi.Change.put("a", Bytes.ofHex("00ff"), "image/png");
    ValueApi.Version version =
        new ValueApi.Version("a", 1, "2", 3, "text/plain", Instant.EPOCH, false, 4);
    return Stream.of(
            Json.write(new ValueApi.Transaction(List.of(binary, ValueApi.Change.delete("b")))),
            Json.write(new ValueApi.History("a", List.of(version))),
            Json.write(new AccessApi.Grant(Level.READ, "a/")),
            "[null, true, -1.5e3, 18446744073709551616, {\"\\ud83d\\ude00\": \"\\n\"}]")
        .map(Bytes::utf8)
        .toList();
  }

  @Override
  public void test(Bytes input) {
    String text = new String(input.toArray(), UTF_8);
    Optional<String> written = Errors.unlessRejected(() -> Json.write(Json.read(text)));
    if (written.isEmpty()) {
      return;
    }
    assertThat(Json.write(Json.read(written.get()))).isEqualTo(written.get());
    for (Class<? extends Record> type : types) {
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
