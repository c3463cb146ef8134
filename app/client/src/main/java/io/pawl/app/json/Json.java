// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Turns records into JSON, and JSON into records.
 *
 * <pre>{@code
 * record Key(long id, int epochsLeft, Optional<Instant> created) {}
 *
 * String json = Json.write(new Key(7, 100, Optional.empty())); // {"id":7,"epochs_left":100}
 * Key key = Json.read(json, Key.class);
 * }</pre>
 *
 * <p>An object is a record or a map, and an array is a list. Texts, numbers, booleans and null are
 * themselves. An {@link Instant} is a text like {@code 2026-12-23T12:00:00Z}, {@link Bytes} are in
 * base64, and a constant of an enum is in lower-case letters. An empty {@link Optional} leaves its
 * field out. A component {@code if_} is the field {@code if}.
 *
 * <p>Reading is strict: it refuses what RFC 8259 does not allow, and two fields with one name.
 * Every refusal is a {@link Fault} with {@code INPUT_MALFORMED}. It says where, and never repeats a
 * part of the text, which may be secret.
 *
 * <p>Parsing and generating use Jackson's streaming API. Records are bound by {@link JsonRecord},
 * because Jackson Databind takes about 0.2 seconds longer to load, in each CLI run that uses it.
 */
public final class Json {
  private static final JsonFactory GENERATORS =
      new JsonFactoryBuilder().disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE).build();

  private Json() {}

  /** Returns maps, lists, texts, {@code Long} or {@code BigDecimal}, booleans, or null. */
  public static @Nullable Object read(String json) {
    return JsonReader.read(json);
  }

  /** Returns a record. Refuses unknown fields: a misspelled condition must not be ignored. */
  public static <T extends Record> T read(String json, Class<T> type) {
    return type.cast(JsonRecord.of(type).read(read(json), true));
  }

  public static <T extends Record> T read(byte[] utf8, Class<T> type) {
    return read(text(utf8), type);
  }

  /** Returns a record. Ignores unknown fields, because a newer server may add some. */
  public static <T extends Record> T readAnswer(byte[] utf8, Class<T> type) {
    return type.cast(JsonRecord.of(type).read(JsonReader.readResponse(text(utf8)), false));
  }

  private static String text(byte[] utf8) {
    return Bytes.owning(utf8).text().orElseThrow(() -> malformed("The text is not UTF-8."));
  }

  static Fault malformed(String detail) {
    return new Fault(Sentinel.INPUT_MALFORMED, "JSON: " + detail);
  }

  public static String write(@Nullable Object value) {
    StringWriter out = new StringWriter();
    try (JsonGenerator json = GENERATORS.createGenerator(out)) {
      write(json, value);
    } catch (IOException e) {
      throw new UncheckedIOException("Writing to a string cannot fail.", e);
    }
    return out.toString();
  }

  private static void write(JsonGenerator json, @Nullable Object value) throws IOException {
    if (value instanceof Record object) {
      write(json, JsonRecord.of(object.getClass()).fields(object));
    } else if (value instanceof Map<?, ?> object) {
      json.writeStartObject();
      for (Map.Entry<?, ?> field : object.entrySet()) {
        json.writeFieldName(String.valueOf(field.getKey()));
        write(json, field.getValue());
      }
      json.writeEndObject();
    } else if (value instanceof Iterable<?> array) {
      json.writeStartArray();
      for (Object element : array) {
        write(json, element);
      }
      json.writeEndArray();
    } else if (value instanceof Optional<?> optional) {
      write(json, optional.orElse(null));
    } else {
      writeScalar(json, value);
    }
  }

  private static void writeScalar(JsonGenerator json, @Nullable Object value) throws IOException {
    if (value == null) {
      json.writeNull();
    } else if (value instanceof String || value instanceof Instant) {
      json.writeString(value.toString());
    } else if (value instanceof Boolean flag) {
      json.writeBoolean(flag);
    } else if (value instanceof BigDecimal
        || (value instanceof Number number && Double.isFinite(number.doubleValue()))) {
      json.writeNumber(value.toString());
    } else if (value instanceof Enum<?> constant) {
      json.writeString(constant.name().toLowerCase(Locale.ROOT));
    } else if (value instanceof Bytes bytes) {
      json.writeString(Base64.getEncoder().encodeToString(bytes.toArray()));
    } else {
      throw new IllegalArgumentException("Not representable in JSON: " + value.getClass());
    }
  }
}
