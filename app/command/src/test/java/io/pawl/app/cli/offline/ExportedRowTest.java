// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.wire.Bytes;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

final class ExportedRowTest {
  @Property
  void a_line_determines_the_bytes_of_its_row(
      @ForAll("bytes") Bytes key, @ForAll("bytes") Bytes value) {
    String line = ExportedRow.of("table", key, value).toString();

    Map<?, ?> fields = (Map<?, ?>) requireNonNull(Json.read(line));
    assertThat(line).doesNotContainPattern("\\p{Cc}|\\R");
    assertThat(fields).hasSize(3);
    assertThat(bytesOf(fields, "key")).isEqualTo(key);
    assertThat(bytesOf(fields, "value")).isEqualTo(value);
  }

  private static Bytes bytesOf(Map<?, ?> fields, String name) {
    if (fields.get(name + "_hex") instanceof String hex) {
      return Bytes.ofHex(hex);
    }
    return Bytes.utf8(
        fields.get(name) instanceof String text ? text : Json.write(fields.get(name)));
  }

  /// Includes JSON that a parser would not reproduce, or that would control a terminal.
  @Provide
  Arbitrary<Bytes> bytes() {
    return Arbitraries.oneOf(
        Arbitraries.bytes().array(byte[].class).map(Bytes::wrap),
        Arbitraries.strings().map(Bytes::utf8),
        Arbitraries.of(
                "{\"a\":1.50}",
                "{\"a\":\n1}",
                "{\"a\":-0}",
                "{\"a\":1,\"a\":2}",
                "{\"\u009b\":\"\u2028\"}",
                "{",
                "\"a\"",
                "null")
            .map(Bytes::utf8));
  }
}
