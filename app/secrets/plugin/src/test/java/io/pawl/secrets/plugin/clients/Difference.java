// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.clients;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A field in which Pawl's response differs from Vault's. */
record Difference(String field, Kind kind, @Nullable Object vault, @Nullable Object pawl) {
  /** The parts of error messages that clients look for. The rest may differ. */
  private static final List<String> PHRASES =
      List.of(
          "permission denied",
          "check-and-set parameter",
          "lease is not renewable",
          "path is already in use",
          "encryption key not found",
          "cipher: message authentication failed",
          "invalid ciphertext: no prefix",
          "invalid ciphertext: version is too new",
          "ciphertext or signature version is disallowed by policy (too old)");

  /**
   * The fields whose values are random, or depend on the time or on who leads, so that only their
   * types count.
   */
  private static final Pattern GENERATED =
      Pattern.compile(
          "request_id|cluster_(id|name)|server_time_utc|standby|is_self|.*(accessor|_time|client_token|auth_url)|data\\.keys\\.\\d+");

  enum Kind {
    MISSING,
    EXTRA,
    TYPE,
    VALUE
  }

  /** Compares two parsed response bodies. */
  static Stream<Difference> between(@Nullable Object vault, @Nullable Object pawl) {
    return between("", vault, pawl);
  }

  private static Stream<Difference> between(
      String field, @Nullable Object vault, @Nullable Object pawl) {
    if (vault instanceof Map<?, ?> expected && pawl instanceof Map<?, ?> actual) {
      return Stream.concat(expected.keySet().stream(), actual.keySet().stream())
          .map(Object::toString)
          .distinct()
          .filter(name -> !isForeignMount(name))
          .flatMap(name -> inMember(field, name, expected, actual));
    }
    if (vault instanceof List<?> expected
        && pawl instanceof List<?> actual
        && expected.size() == actual.size()) {
      return IntStream.range(0, expected.size())
          .boxed()
          .flatMap(i -> between(field, expected.get(i), actual.get(i)));
    }
    if (!typeOf(vault).equals(typeOf(pawl))) {
      return Stream.of(new Difference(field, Kind.TYPE, vault, pawl));
    }
    return comparable(field, vault).equals(comparable(field, pawl))
        ? Stream.empty()
        : Stream.of(new Difference(field, Kind.VALUE, vault, pawl));
  }

  private static Stream<Difference> inMember(
      String parent, String name, Map<?, ?> vault, Map<?, ?> pawl) {
    String field = parent.isEmpty() ? name : parent + "." + name;
    if (vault.containsKey(name) && pawl.containsKey(name)) {
      return between(field, vault.get(name), pawl.get(name));
    }
    Kind kind = vault.containsKey(name) ? Kind.MISSING : Kind.EXTRA;
    return Stream.of(new Difference(field, kind, vault.get(name), pawl.get(name)));
  }

  /** Other tests share the servers, and each server has built-in mounts of its own. */
  private static boolean isForeignMount(String name) {
    return name.endsWith("/") && !name.startsWith(Conversation.PREFIX);
  }

  private static Class<?> typeOf(@Nullable Object json) {
    if (json == null) {
      return Void.class;
    }
    return json instanceof List ? List.class : json.getClass();
  }

  /** Masks what is generated, and the wording of errors and warnings. */
  private static Object comparable(String field, @Nullable Object json) {
    String text = String.valueOf(json);
    if (field.matches("errors|warnings|.*\\.error")) {
      return PHRASES.stream().filter(text::contains).toList();
    }
    if (GENERATED.matcher(field).matches()) {
      return text.isEmpty();
    }
    // A token's TTL counts down while the test runs.
    if (field.equals("data.ttl") && json instanceof Long seconds) {
      return Math.round(seconds / 600.0);
    }
    boolean isDataKey = field.equals("data.plaintext") && text.length() > 20;
    return isDataKey ? text.length() : text.replaceAll("(vault:v\\d+:).*", "$1");
  }
}
