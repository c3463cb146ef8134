// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A headless Chromium with one tab, controlled through the Chrome DevTools Protocol. The protocol
/// can run a script in a page whose own policy forbids scripts.
final class Browser implements AutoCloseable {
  /// Chromium reads commands from descriptor 3, and responds on descriptor 4. Its sandbox does not
  /// work for root.
  private static final String COMMAND =
      "exec chromium --headless --no-sandbox --disable-gpu --disable-background-networking"
          + " --remote-debugging-pipe --user-data-dir=\"$0\" 3<&0 4>&1 >&2";

  private final Process process;
  private final Path log;
  private final Scanner messages;
  private final List<Object> events = new ArrayList<>();
  private final String session;
  private long lastId;

  /// @param home an empty directory for the browser's files
  Browser(Path home) throws IOException {
    log = home.resolve("log");
    process =
        new ProcessBuilder("sh", "-c", COMMAND, home.resolve("profile").toString())
            .redirectError(log.toFile())
            .start();
    messages = new Scanner(process.getInputStream(), UTF_8).useDelimiter("\0");
    Object tab = at(call("", "Target.createTarget", Map.of("url", "about:blank")), "targetId");
    Object attached =
        call("", "Target.attachToTarget", Map.of("targetId", requireNonNull(tab), "flatten", true));
    session = String.valueOf(at(attached, "sessionId"));
    call(session, "Page.enable", Map.of());
    call(session, "Network.enable", Map.of());
  }

  /// Loads a file in a window of the given width.
  void open(Path file, int width) throws IOException {
    call(
        session,
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", 800, "deviceScaleFactor", 1, "mobile", false));
    events.clear();
    call(session, "Page.navigate", Map.of("url", file.toUri().toString()));
    while (eventsOf("Page.frameNavigated").findAny().isEmpty()) {
      events.add(receive());
    }
    evaluate(
        "new Promise(loaded => document.readyState == 'complete' ? loaded() : onload = loaded)");
  }

  /// Returns the URLs that the page has asked for, starting with its own.
  List<String> requests() {
    return eventsOf("Network.requestWillBeSent")
        .map(event -> String.valueOf(at(event, "params", "request", "url")))
        .toList();
  }

  /// Evaluates a JavaScript expression in the page, and returns its value as a string.
  @CanIgnoreReturnValue
  String evaluate(String script) throws IOException {
    Object result =
        call(session, "Runtime.evaluate", Map.of("expression", script, "awaitPromise", true));
    assertThat(at(result, "exceptionDetails")).isNull();
    return String.valueOf(at(result, "result", "value"));
  }

  private Stream<Object> eventsOf(String method) {
    return events.stream().filter(event -> method.equals(at(event, "method")));
  }

  /// @param target a tab's session, or empty for the browser itself
  @CanIgnoreReturnValue
  private Object call(String target, String method, Map<String, ?> parameters) throws IOException {
    Long id = ++lastId;
    String command =
        Json.write(Map.of("id", id, "sessionId", target, "method", method, "params", parameters));
    process.getOutputStream().write((command + "\0").getBytes(UTF_8));
    process.getOutputStream().flush();
    Object message = receive();
    while (!id.equals(at(message, "id"))) {
      events.add(message);
      message = receive();
    }
    assertThat(at(message, "error")).as(method).isNull();
    return requireNonNull(at(message, "result"));
  }

  /// A read from a pipe ignores interrupts, so another thread does the waiting.
  private Object receive() throws IOException {
    if (!Deadline.join(CompletableFuture.supplyAsync(messages::hasNext))) {
      throw new IOException("Chromium has exited: " + Files.readString(log));
    }
    return requireNonNull(Json.read(messages.next()));
  }

  /// Returns a nested field of a JSON object, or null if there is none.
  private static @Nullable Object at(Object json, String... path) {
    Object value = json;
    for (String field : path) {
      value = value instanceof Map<?, ?> object ? object.get(field) : null;
    }
    return value;
  }

  /// Chromium exits when its pipe is closed.
  @Override
  public void close() throws IOException {
    try {
      process.getOutputStream().close();
      Deadline.join(process.onExit());
    } finally {
      process.destroyForcibly();
    }
  }
}
