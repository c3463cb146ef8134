// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.jwt.state;

import com.google.common.base.Splitter;
import com.google.common.primitives.Ints;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The claims of a JWT whose signature has been verified.
 *
 * @param json maps, lists, strings, numbers, booleans and nulls
 */
public record Claims(Map<?, ?> json) {
  /** Looks up a claim by its name, or by a JSON pointer (RFC 6901) if that starts with a slash. */
  Optional<Object> get(String claim) {
    if (!claim.startsWith("/")) {
      return Optional.ofNullable(json.get(claim));
    }
    Optional<Object> found = Optional.of(json);
    for (String step : Splitter.on('/').split(claim.substring(1))) {
      found = found.map(parent -> child(parent, step.replace("~1", "/").replace("~0", "~")));
    }
    return found;
  }

  private static @Nullable Object child(Object parent, String name) {
    if (parent instanceof List<?> list) {
      Integer index = Ints.tryParse(name);
      return index != null && index >= 0 && index < list.size() ? list.get(index) : null;
    }
    return parent instanceof Map<?, ?> object ? object.get(name) : null;
  }

  boolean has(String claim) {
    return get(claim).isPresent();
  }

  /** Adds those of the other claims that these do not have. */
  public Claims completedBy(Claims other) {
    Map<Object, Object> all = new LinkedHashMap<>(other.json);
    all.putAll(json);
    return new Claims(all);
  }

  public Optional<String> string(String claim) {
    return get(claim).filter(String.class::isInstance).map(String.class::cast);
  }

  /** The text of a scalar claim, or of each scalar in a list. */
  public List<String> values(String claim) {
    return get(claim).stream()
        .<Object>flatMap(value -> value instanceof List<?> list ? list.stream() : Stream.of(value))
        .filter(it -> it instanceof String || it instanceof Number || it instanceof Boolean)
        .map(Object::toString)
        .toList();
  }

  /** Omits the claims, which may be personal data. */
  @Override
  public String toString() {
    return "claims";
  }
}
