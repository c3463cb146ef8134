// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.vault;

import static com.google.common.base.Preconditions.checkArgument;
import static io.pawl.secrets.server.state.policy.Capability.CREATE;
import static io.pawl.secrets.server.state.policy.Capability.DELETE;
import static io.pawl.secrets.server.state.policy.Capability.DENY;
import static io.pawl.secrets.server.state.policy.Capability.LIST;
import static io.pawl.secrets.server.state.policy.Capability.READ;
import static io.pawl.secrets.server.state.policy.Capability.SUDO;
import static io.pawl.secrets.server.state.policy.Capability.UPDATE;
import static java.util.stream.Collectors.toSet;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.Fault;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.PathPattern;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.Rule;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the source of a policy, in HCL or JSON. It accepts only what Pawl implements, so that a
 * policy never permits more than it would in Vault.
 *
 * <pre>
 * policy     { "path" STRING block | "name" "=" STRING }
 * block      "{" { "capabilities" "=" "[" STRING, ... "]" | ("policy" | "comment") "=" STRING } "}"
 * </pre>
 */
public final class PolicyParser {
  private static final Pattern SPACE =
      Pattern.compile("(?:\\s++|#.*+|//.*+|/\\*(?s:.*?)\\*/)*+", Pattern.UNIX_LINES);
  private static final Pattern STRING = Pattern.compile("\"(?:[^\"\\\\\\n]++|\\\\.)*+\"");
  private static final Pattern IDENTIFIER = Pattern.compile("[a-zA-Z_][\\w.-]*+");

  /** The capabilities for each value of Vault's legacy {@code policy} attribute. */
  private static final Map<String, Set<Capability>> LEGACY_LEVELS =
      Map.of(
          "deny", Set.of(DENY),
          "read", Set.of(READ, LIST),
          "write", Set.of(CREATE, READ, UPDATE, DELETE, LIST),
          "sudo", Set.of(CREATE, READ, UPDATE, DELETE, LIST, SUDO));

  private final String source;
  private final List<Rule> rules = new ArrayList<>();
  private int position;

  private PolicyParser(String source) {
    this.source = source;
  }

  /** Throws an {@link IllegalArgumentException} or a {@link Fault} that says what is wrong. */
  public static Policy parse(PolicyName name, String source) {
    // Constructing a Policy checks the source's length before it is parsed.
    PolicyParser parser = new PolicyParser(new Policy(name, source, List.of()).source());
    if (source.stripLeading().startsWith("{")) {
      forEachField(Json.read(source), parser::jsonTopLevel);
    } else {
      parser.hcl();
    }
    return new Policy(name, source, parser.rules);
  }

  private void jsonTopLevel(String key, @Nullable Object value) {
    if (key.equals("path")) {
      forEachField(
          value,
          (pattern, block) -> {
            Set<Capability> granted = EnumSet.noneOf(Capability.class);
            forEachField(block, (attribute, it) -> granted.addAll(attribute(attribute, () -> it)));
            add(pattern, granted);
          });
    } else if (!key.equals("name")) {
      throw unsupported(key);
    }
  }

  /** In the JSON form of HCL, an object may also be written as a list of objects. */
  private static void forEachField(
      @Nullable Object json, BiConsumer<String, @Nullable Object> action) {
    if (json instanceof List<?> objects) {
      objects.forEach(object -> forEachField(object, action));
    } else if (json instanceof Map<?, ?> object) {
      object.forEach((key, value) -> action.accept(key.toString(), value));
    } else {
      throw new IllegalArgumentException("The policy has a value where an object belongs.");
    }
  }

  private void hcl() {
    while (skipSpace() < source.length()) {
      String key = key();
      if (key.equals("name")) {
        expect('=');
        string();
      } else if (!key.equals("path")) {
        throw unsupported(key);
      } else {
        pathBlock();
      }
      accept(',');
    }
  }

  private void pathBlock() {
    String pattern = key();
    Set<Capability> granted = EnumSet.noneOf(Capability.class);
    Set<String> seen = new HashSet<>();
    expect('{');
    while (!accept('}')) {
      String attribute = key();
      granted.addAll(attribute(attribute, this::value));
      checkArgument(seen.add(attribute), "%s is set twice for path \"%s\".", attribute, pattern);
      accept(',');
    }
    add(pattern, granted);
  }

  private Object value() {
    expect('=');
    if (!accept('[')) {
      return string();
    }
    List<String> strings = new ArrayList<>();
    while (!accept(']')) {
      strings.add(string());
      if (!accept(',')) {
        expect(']');
        break;
      }
    }
    return strings;
  }

  /** The capabilities that an attribute grants. The value of an unsupported one is never parsed. */
  private static Set<Capability> attribute(String name, Supplier<@Nullable Object> value) {
    switch (name) {
      case "capabilities" -> {
        if (!(value.get() instanceof List<?> names)) {
          throw new IllegalArgumentException("capabilities must be a list.");
        }
        return names.stream().map(PolicyParser::capability).collect(toSet());
      }
      case "policy" -> {
        Set<Capability> level = LEGACY_LEVELS.get(String.valueOf(value.get()));
        checkArgument(level != null, "policy must be deny, read, write or sudo.");
        return level;
      }
      case "comment" -> {
        checkArgument(value.get() instanceof String, "comment must be a string.");
        return Set.of();
      }
      default -> throw unsupported(name);
    }
  }

  private static Capability capability(@Nullable Object name) {
    return Arrays.stream(Capability.values())
        .filter(capability -> capability.toString().equals(name))
        .findFirst()
        .orElseThrow(() -> unsupported("the capability " + name));
  }

  private void add(String pattern, Set<Capability> granted) {
    if (pattern.contains("{{")) {
      throw unsupported("templates such as {{identity.entity.id}}");
    }
    checkArgument(!pattern.contains("+*"), "Path \"%s\" has +*, which is ambiguous.", pattern);
    rules.add(
        new Rule(
            new PathPattern(pattern.startsWith("/") ? pattern.substring(1) : pattern), granted));
  }

  private String key() {
    return token(IDENTIFIER).orElseGet(this::string);
  }

  /** The escapes that policies use in practice are those of JSON. Others are refused. */
  private String string() {
    return String.valueOf(Json.read(token(STRING).orElseThrow(() -> expected("a quoted string"))));
  }

  private Optional<String> token(Pattern kind) {
    Matcher token = kind.matcher(source).region(skipSpace(), source.length());
    if (!token.lookingAt()) {
      return Optional.empty();
    }
    position = token.end();
    return Optional.of(token.group());
  }

  private void expect(char symbol) {
    if (!accept(symbol)) {
      throw expected("'" + symbol + "'");
    }
  }

  private boolean accept(char symbol) {
    boolean isNext = source.startsWith(String.valueOf(symbol), skipSpace());
    position += isNext ? 1 : 0;
    return isNext;
  }

  /** Moves past white space and comments, and returns the new position. */
  private int skipSpace() {
    Matcher space = SPACE.matcher(source).region(position, source.length());
    position = space.lookingAt() ? space.end() : position;
    return position;
  }

  private IllegalArgumentException expected(String what) {
    int line = 1 + CharMatcher.is('\n').countIn(source.substring(0, position));
    return new IllegalArgumentException(
        "Line %s of the policy: expected %s.".formatted(line, what));
  }

  private static IllegalArgumentException unsupported(String feature) {
    return new IllegalArgumentException(
        "Pawl does not support %s in policies.".formatted(Ascii.truncate(feature, 64, "...")));
  }
}
