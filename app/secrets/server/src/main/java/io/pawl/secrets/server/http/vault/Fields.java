// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.vault;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toSet;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.primitives.Longs;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.token.Lifetime;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a request body, read as leniently as Vault reads them: numbers and booleans may be
 * strings, and lists may be comma-separated. Unlike Vault, Pawl refuses a field that it does not
 * implement, because it may be a restriction that the caller relies on.
 */
public final class Fields {
  private static final CharMatcher PADDING =
      CharMatcher.whitespace().or(CharMatcher.javaIsoControl()).or(CharMatcher.is('\uFEFF'));

  private static final Splitter COMMAS = Splitter.on(',').trimResults().omitEmptyStrings();
  private static final Pattern DURATION_PART =
      Pattern.compile("(\\d{1,18}(?:\\.\\d{1,9})?)(ns|us|µs|ms|s|m|h|d)");

  private static final Map<String, TimeUnit> UNITS =
      Map.of(
          "ns",
          TimeUnit.NANOSECONDS,
          "us",
          TimeUnit.MICROSECONDS,
          "µs",
          TimeUnit.MICROSECONDS,
          "ms",
          TimeUnit.MILLISECONDS,
          "s",
          TimeUnit.SECONDS,
          "m",
          TimeUnit.MINUTES,
          "h",
          TimeUnit.HOURS,
          "d",
          TimeUnit.DAYS);

  /** What clients send for a field that the user has not set. */
  private static final Set<Object> UNSET =
      Set.of("", "0", "0s", "false", 0L, false, List.of(), List.of(""), Map.of());

  private final Map<?, ?> fields;
  private final Set<String> known = new HashSet<>();

  private Fields(Map<?, ?> fields) {
    this.fields = fields;
  }

  /** Reads a body, which may be empty, and refuses it if the reader leaves a field unread. */
  public static <T> T read(Call call, Function<Fields, T> reader) {
    call.reserveForJson(call.body());
    String text = call.body().decodeUtf8().orElseThrow(() -> invalid("The body", "UTF-8"));
    return read("The body", text.isBlank() ? null : Json.read(text), reader);
  }

  /** Reads a parsed object, such as an element of a list. */
  public static <T> T read(String name, @Nullable Object json, Function<Fields, T> reader) {
    if (json != null && !(json instanceof Map)) {
      throw invalid(name, "a JSON object");
    }
    Fields fields = new Fields(json instanceof Map<?, ?> object ? object : Map.of());
    T result = reader.apply(fields);
    fields.fields.forEach(fields::requireKnown);
    return result;
  }

  private void requireKnown(Object name, @Nullable Object value) {
    // Quote only plausible field names, because anything else may be a misplaced secret.
    checkArgument(
        value == null || known.contains(name) || UNSET.contains(value),
        "Pawl does not support %s. Check its spelling, or remove it.",
        name.toString().matches("[a-z_]{1,64}") ? name : "one of the fields");
  }

  /** A field as the JSON parser returned it. Empty if it is missing or null. */
  public Optional<Object> raw(String name) {
    known.add(name);
    return Optional.ofNullable(fields.get(name));
  }

  /** Accepts fields that restrict nothing, and mean nothing to Pawl. */
  public void ignore(String... names) {
    known.addAll(List.of(names));
  }

  /** Refuses the request unless the field is unset or has one of these values. */
  public void require(String name, String... supported) {
    checkArgument(
        nonEmpty(name).map(List.of(supported)::contains).orElse(true),
        "Pawl supports only %s for %s.",
        String.join(" or ", supported),
        name);
  }

  /** Reads a nested object, which may be missing. */
  public <T> T object(String name, Function<Fields, T> reader) {
    return read(name, raw(name).orElse(null), reader);
  }

  public Optional<String> string(String name) {
    return raw(name).map(value -> scalar(name, value));
  }

  /** A string, for a field in which an empty one means unset. */
  public Optional<String> nonEmpty(String name) {
    return string(name).filter(value -> !value.isEmpty());
  }

  public String required(String name) {
    return nonEmpty(name).orElseThrow(() -> new IllegalArgumentException("missing " + name + "."));
  }

  /**
   * A required token, secret ID or accessor, without invisible characters around it. One that was
   * read from a file often has a newline or a byte order mark, and must still match, or its
   * revocation would have no effect.
   */
  public String identifier(String name) {
    String identifier = PADDING.trimFrom(required(name));
    checkArgument(!identifier.isEmpty(), "missing %s.", name);
    return identifier;
  }

  public Optional<Boolean> flag(String name) {
    return string(name).map(text -> parseFlag(name, text));
  }

  static boolean parseFlag(String name, String text) {
    return switch (Ascii.toLowerCase(text)) {
      case "true", "t", "1" -> true;
      case "false", "f", "0", "" -> false;
      default -> throw invalid(name, "true or false");
    };
  }

  /** A whole number that is not negative. */
  public Optional<Long> number(String name) {
    return string(name).map(text -> parseNumber(name, text));
  }

  public static long parseNumber(String name, String text) {
    Long number = Longs.tryParse(text.isEmpty() ? "0" : text);
    if (number == null || number < 0) {
      throw invalid(name, "a whole number that is not negative");
    }
    return number;
  }

  /** A duration in milliseconds, from a number of seconds or a string such as {@code 1h30m}. */
  public Optional<Long> millis(String name) {
    return string(name).map(text -> parseMillis(name, text));
  }

  public static long parseMillis(String name, String text) {
    String withUnit =
        CharMatcher.inRange('0', '9').matchesAllOf(text) && !text.isEmpty() ? text + "s" : text;
    Matcher part = DURATION_PART.matcher(withUnit);
    double millis = 0;
    for (int at = 0; at < withUnit.length(); at = part.end()) {
      if (!part.region(at, withUnit.length()).lookingAt()) {
        throw invalid(name, "a number of seconds, or a duration such as 1h30m");
      }
      double millisPerUnit = requireNonNull(UNITS.get(part.group(2))).toNanos(1) / 1e6;
      millis += Double.parseDouble(part.group(1)) * millisPerUnit;
    }
    checkArgument(millis <= Lifetime.LONGEST, "%s must not exceed 100 years.", name);
    // Rounded up, because 0 means no limit.
    return (long) Math.ceil(millis);
  }

  public Optional<List<String>> strings(String name) {
    return raw(name).map(value -> scalars(name, value, COMMAS::splitToList));
  }

  public Optional<Set<PolicyName>> policies(String name) {
    return strings(name)
        .map(
            names ->
                names.stream()
                    .filter(each -> !each.isBlank())
                    .map(PolicyName::parse)
                    .collect(toSet()));
  }

  /**
   * An object of strings, in which null is empty. Some of Vault's fields take it as a JSON text.
   */
  public Optional<SortedMap<String, String>> stringMap(String name) {
    return map(name, item -> item == null ? "" : scalar(name, item));
  }

  /** An object whose values are lists or scalars. A scalar is not split at commas. */
  public Optional<SortedMap<String, List<String>>> stringLists(String name) {
    return map(name, item -> scalars(name, item, List::of));
  }

  private static List<String> scalars(
      String name, @Nullable Object value, Function<String, List<String>> ifScalar) {
    return value instanceof List<?> list
        ? list.stream().map(item -> scalar(name, item)).toList()
        : ifScalar.apply(scalar(name, value));
  }

  private <T> Optional<SortedMap<String, T>> map(
      String name, Function<@Nullable Object, T> reader) {
    return raw(name)
        .filter(value -> !value.equals(""))
        .map(value -> value instanceof String text ? Json.read(text) : value)
        .map(
            value -> {
              if (!(value instanceof Map<?, ?> object)) {
                throw invalid(name, "an object");
              }
              SortedMap<String, T> map = new TreeMap<>();
              object.forEach((key, item) -> map.put(key.toString(), reader.apply(item)));
              return map;
            });
  }

  private static String scalar(String name, @Nullable Object value) {
    if (value == null || value instanceof Map || value instanceof List) {
      throw invalid(name, "a string, a number or a boolean");
    }
    return value.toString();
  }

  private static IllegalArgumentException invalid(String name, String expected) {
    return new IllegalArgumentException("%s must be %s.".formatted(name, expected));
  }

  /** Whether a query parameter is present and true. */
  static boolean isSet(Call call, String parameter) {
    return call.parameter(parameter).map(text -> parseFlag("?" + parameter, text)).orElse(false);
  }
}
