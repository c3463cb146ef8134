// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.json;

import com.google.common.base.Utf8;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;

/// Parses a document into maps, lists and scalars. Jackson's exceptions quote the input, so they
/// never leave this class, not even as a cause.
final class JsonReader {
  static final int MAX_DEPTH = 32;
  private static final int MAX_DIGITS = 64;
  private static final int MAX_LENGTH = 4 << 20;

  /// Bounds the size of the tree, which can take 25 times the memory of the document.
  static final int MAX_TOKENS = 250_000;

  /// Limits exponents, because converting `1e99999999` to an integer would take minutes.
  private static final int MAX_SCALE = 1000;

  private static final JsonFactory UNTRUSTED =
      factory(
          StreamReadConstraints.builder().maxDocumentLength(MAX_LENGTH).maxTokenCount(MAX_TOKENS));

  /// A listing grows with the state of the cluster, so the size of a response is not limited.
  private static final JsonFactory RESPONSES = factory(StreamReadConstraints.builder());

  private final JsonParser parser;

  private JsonReader(JsonParser parser) {
    this.parser = parser;
  }

  private static JsonFactory factory(StreamReadConstraints.Builder limits) {
    return JsonFactory.builder()
        // Field names can be secret, and Jackson would keep them in a shared symbol table.
        .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
        .streamReadConstraints(
            limits.maxNestingDepth(MAX_DEPTH).maxNumberLength(MAX_DIGITS).build())
        .build();
  }

  static String decodeUtf8(byte[] utf8) {
    return Bytes.wrap(utf8).decodeUtf8().orElseThrow(() -> malformed("Invalid UTF-8."));
  }

  static @Nullable Object read(String json) {
    return read(UNTRUSTED, json);
  }

  static @Nullable Object readResponse(String json) {
    return read(RESPONSES, json);
  }

  private static @Nullable Object read(JsonFactory factory, String json) {
    try (JsonParser parser = factory.createParser(ObjectReadContext.empty(), json)) {
      return new JsonReader(parser).document();
    }
  }

  private @Nullable Object document() {
    try {
      if (parser.nextToken() == null) {
        throw malformedHere("Empty document");
      }
      Object value = value();
      if (parser.nextToken() != null) {
        throw malformedHere("Content after the end of the document");
      }
      return value;
    } catch (StreamConstraintsException _) {
      throw malformedHere("Document too large or too deeply nested, or name or number too long,");
    } catch (JacksonException | NumberFormatException _) {
      throw malformedHere("Syntax error");
    }
  }

  private @Nullable Object value() {
    return switch (parser.currentToken()) {
      case START_OBJECT -> object();
      case START_ARRAY -> array();
      case VALUE_STRING -> string();
      case VALUE_NUMBER_INT -> integer();
      case VALUE_NUMBER_FLOAT -> decimal();
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_NULL -> null;
      default -> throw new IllegalStateException("No value starts with " + parser.currentToken());
    };
  }

  private Map<String, @Nullable Object> object() {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String name = string();
      if (fields.containsKey(name)) {
        throw malformedHere("Duplicate field");
      }
      parser.nextToken();
      fields.put(name, value());
    }
    return Collections.unmodifiableMap(fields);
  }

  private List<@Nullable Object> array() {
    List<@Nullable Object> elements = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      elements.add(value());
    }
    return Collections.unmodifiableList(elements);
  }

  /// Reads a string. Rejects unpaired surrogates, which UTF-8 would turn into question marks.
  private String string() {
    String string = parser.getString();
    try {
      var _ = Utf8.encodedLength(string);
      return string;
    } catch (IllegalArgumentException _) {
      throw malformedHere("Unpaired surrogate");
    }
  }

  private Number integer() {
    return parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
        ? decimal()
        : Long.valueOf(parser.getLongValue());
  }

  private BigDecimal decimal() {
    BigDecimal number = parser.getDecimalValue();
    if (number.scale() < -MAX_SCALE || number.scale() > MAX_SCALE) {
      throw malformedHere("Exponent out of range");
    }
    return number;
  }

  private Fault malformedHere(String problem) {
    return malformed(
        "%s near character %s.".formatted(problem, parser.currentLocation().getCharOffset()));
  }

  static Fault malformed(String detail) {
    return CoreError.INPUT_MALFORMED.fault("JSON: " + detail);
  }
}
