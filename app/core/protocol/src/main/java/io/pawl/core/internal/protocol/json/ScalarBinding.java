// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.json;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Utf8;
import com.google.common.primitives.Primitives;
import io.pawl.domain.wire.Bytes;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Binds a type whose values have a text form, and can therefore also be the keys of a map. [#of]
/// has one for each supported type.
///
/// @param token how the text appears in JSON
/// @param printer converts a value to its text
/// @param parser converts the text back
record ScalarBinding(Token token, Function<Object, String> printer, Function<String, ?> parser)
    implements Binding {
  /// Numbers that are written as strings. JSON has no number for the first three, and many parsers
  /// drop the sign of a zero.
  private static final Set<String> SPECIAL_FLOATS = Set.of("NaN", "Infinity", "-Infinity", "-0.0");

  /// The time to parse a number grows with the square of its length.
  private static final int MAX_NUMBER_LENGTH = 10_000;

  enum Token {
    STRING,
    BOOLEAN,
    NUMBER
  }

  /// Returns empty if the type is not a supported scalar.
  static Optional<ScalarBinding> of(Class<?> type) {
    return Optional.ofNullable(
        type.isEnum() ? ofEnum(type) : ofTypeNamed(Primitives.unwrap(type).getTypeName()));
  }

  /// Switches on the name, because a map of classes would make every run of the `pawl` command load
  /// all of them.
  private static @Nullable ScalarBinding ofTypeNamed(String type) {
    return switch (type) {
      case "boolean" ->
          new ScalarBinding(Token.BOOLEAN, Object::toString, ScalarBinding::parseBoolean);
      case "byte" -> number(text -> new BigDecimal(text).byteValueExact());
      case "short" -> number(text -> new BigDecimal(text).shortValueExact());
      case "int" -> number(text -> new BigDecimal(text).intValueExact());
      case "long" -> number(text -> new BigDecimal(text).longValueExact());
      case "float" -> floatingPoint(Float::valueOf);
      case "double" -> floatingPoint(Double::valueOf);
      case "char" -> string(ScalarBinding::parseCharacter);
      case "java.lang.String" -> string(text -> text);
      case "java.math.BigDecimal" -> bigNumber(BigDecimal::new);
      case "java.math.BigInteger" -> bigNumber(BigInteger::new);
      case "java.net.URI" -> string(URI::create);
      case "java.util.UUID" -> string(UUID::fromString);
      case "java.time.Duration" -> string(Duration::parse);
      case "java.time.Instant" -> string(Instant::parse);
      case "java.time.LocalDate" -> string(LocalDate::parse);
      case "java.time.LocalDateTime" -> string(LocalDateTime::parse);
      case "java.time.LocalTime" -> string(LocalTime::parse);
      case "java.time.OffsetDateTime" -> string(OffsetDateTime::parse);
      case "java.time.OffsetTime" -> string(OffsetTime::parse);
      case "java.time.Period" -> string(Period::parse);
      case "java.time.YearMonth" -> string(YearMonth::parse);
      case "java.time.ZoneId" -> string(ZoneId::of);
      case "java.time.ZonedDateTime" -> string(ZonedDateTime::parse);
      case "byte[]" -> base64(byte[].class::cast, bytes -> bytes);
      case "io.pawl.domain.wire.Bytes" -> base64(value -> ((Bytes) value).toArray(), Bytes::wrap);
      default -> null;
    };
  }

  private static ScalarBinding number(Function<String, ?> parser) {
    return new ScalarBinding(Token.NUMBER, Object::toString, parser);
  }

  /// Rejects a number that the type would round, because the next write would store the rounded
  /// one.
  private static ScalarBinding floatingPoint(Function<String, ?> parser) {
    return number(text -> {
      Object number = parser.apply(text);
      checkArgument(
          SPECIAL_FLOATS.contains(text)
              || new BigDecimal(text).compareTo(new BigDecimal(number.toString())) == 0,
          "Rounded.");
      return number;
    });
  }

  /// Binds a number of unlimited precision to a string, because many parsers would round it.
  private static ScalarBinding bigNumber(Function<String, ?> parser) {
    return string(text -> {
      checkArgument(text.length() <= MAX_NUMBER_LENGTH, "Number too long.");
      return parser.apply(text);
    });
  }

  private static ScalarBinding string(Function<String, ?> parser) {
    return new ScalarBinding(Token.STRING, Object::toString, parser);
  }

  private static ScalarBinding base64(
      Function<Object, byte[]> toBytes, Function<byte[], ?> fromBytes) {
    return new ScalarBinding(
        Token.STRING,
        value -> Base64.getEncoder().encodeToString(toBytes.apply(value)),
        text -> fromBytes.apply(Base64.getDecoder().decode(text)));
  }

  private static ScalarBinding ofEnum(Class<?> type) {
    Map<String, Object> constants = new HashMap<>();
    for (Object constant : type.getEnumConstants()) {
      checkArgument(
          constants.put(nameOf((Enum<?>) constant), constant) == null,
          "Two constants of %s differ only in case. Rename one of them.",
          type.getSimpleName());
    }
    return new ScalarBinding(
        Token.STRING,
        value -> nameOf((Enum<?>) value),
        text -> Binding.expect(type, constants.get(text)));
  }

  static String nameOf(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  private static boolean parseBoolean(String text) {
    checkArgument(text.equals("true") || text.equals("false"), "Not a boolean.");
    return text.equals("true");
  }

  private static char parseCharacter(String text) {
    checkArgument(text.length() == 1, "Not a character.");
    return text.charAt(0);
  }

  /// Returns the text of a value.
  String print(@Nullable Object value) {
    String text = printer.apply(Binding.expect(Object.class, value));
    // Throws for an unpaired surrogate, which UTF-8 would turn into a question mark.
    var _ = Utf8.encodedLength(text);
    return text;
  }

  Object parse(String text) {
    try {
      return parser.apply(text);
    } catch (ArithmeticException | DateTimeException e) {
      throw new IllegalArgumentException(e);
    }
  }

  @Override
  public Object toJson(@Nullable Object value, int depth) {
    String text = print(value);
    return switch (token) {
      case STRING -> text;
      case BOOLEAN -> parseBoolean(text);
      case NUMBER -> SPECIAL_FLOATS.contains(text) ? text : new BigDecimal(text);
    };
  }

  @Override
  public Object fromJson(@Nullable Object json) {
    String text = String.valueOf(json);
    boolean isExpectedToken =
        switch (token) {
          case STRING -> json instanceof String;
          case BOOLEAN -> json instanceof Boolean;
          case NUMBER -> json instanceof Number || SPECIAL_FLOATS.contains(text);
        };
    checkArgument(isExpectedToken, "Type mismatch.");
    return parse(text);
  }
}
