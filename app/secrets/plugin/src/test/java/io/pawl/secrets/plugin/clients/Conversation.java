// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.clients;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Sends requests to one server, and records the responses. */
final class Conversation {
  /** Starts every name that a conversation creates. In a mount's path, its type follows. */
  static final String PREFIX = "compared-";

  private static final Pattern LINE =
      Pattern.compile(
          "(?<fails>! )?(?:as (?<token>\\w+) )?(?<method>[A-Z]+) (?<path>\\S+) ?(?<body>.*?)(?: ?-> (?<captures>.*))?");
  private static final Pattern VARIABLE = Pattern.compile("\\$(\\w+)");

  private final TestHttpClient http;
  private final Map<String, String> variables;
  private final Map<String, String> captured = new LinkedHashMap<>();
  private final List<Exchange> exchanges = new ArrayList<>();

  record Exchange(String method, String path, String body, int status, String response) {
    @Override
    public String toString() {
      return String.join(" ", method, path, Ascii.truncate(body, 100, "..."));
    }
  }

  Conversation(Servers.Server server, Map<String, String> constants) {
    http =
        new TestHttpClient(URI.create(server.url()).getPort(), Credentials.trusting(server.ca()));
    variables = new HashMap<>(constants);
    variables.putAll(Map.of("root", server.token(), "nobody", ""));
  }

  List<Exchange> exchanges() {
    return List.copyOf(exchanges);
  }

  /** Runs a script. {@code requests.txt} describes the syntax. */
  void run(String script) {
    script
        .replaceAll("\n +", " ")
        .lines()
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .forEach(this::runLine);
  }

  private void runLine(String line) {
    Matcher parts = LINE.matcher(line);
    checkArgument(parts.matches(), "Malformed request: %s", line);
    Reply reply =
        sendAs(
            requireNonNullElse(parts.group("token"), "root"),
            parts.group("method"),
            parts.group("path"),
            parts.group("body"));
    // A mistake in the script would otherwise fail in the same way on both servers.
    assertThat(reply.status() >= 400)
        .as("Whether %s fails: %s", line, reply)
        .isEqualTo(parts.group("fails") != null);
    Splitter.on(' ')
        .omitEmptyStrings()
        .withKeyValueSeparator('=')
        .split(Strings.nullToEmpty(parts.group("captures")))
        .forEach((name, field) -> captured.put(name, reply.text(field)));
    variables.putAll(captured);
  }

  @CanIgnoreReturnValue
  Reply send(String method, String path, String body) {
    return sendAs("root", method, path, body);
  }

  /** Sends a request with the token in a variable. In the body, ' stands for ". */
  @CanIgnoreReturnValue
  Reply sendAs(String token, String method, String path, String body) {
    HttpResponse<String> response =
        http.send(
            method,
            "/v1/" + expand(path),
            expand(body.replace('\'', '"')),
            "X-Vault-Token",
            variable(token),
            "Content-Type",
            method.equals("PATCH") ? "application/merge-patch+json" : "application/json");
    exchanges.add(new Exchange(method, path, body, response.statusCode(), response.body()));
    return new Reply(response.statusCode(), response.body());
  }

  String variable(String name) {
    return requireNonNull(variables.get(name), name);
  }

  private String expand(String text) {
    return VARIABLE
        .matcher(text)
        .replaceAll(
            match ->
                Matcher.quoteReplacement(
                    variable(match.group(1)).replace("\r", "").replace("\n", "\\n")));
  }

  /** The body of a response, in which each captured value is replaced with its variable. */
  @Nullable Object responseOf(Exchange exchange) {
    String body = exchange.response();
    for (Map.Entry<String, String> variable : captured.entrySet()) {
      body = body.replace(variable.getValue(), "$" + variable.getKey());
    }
    return body.isEmpty() ? Map.of() : Json.read(body);
  }
}
