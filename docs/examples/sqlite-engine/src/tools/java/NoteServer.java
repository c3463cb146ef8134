// SPDX-License-Identifier: Apache-2.0
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.KekSource;
import io.pawl.core.Node;
import io.pawl.core.Table;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;

/// One of three members in which to try an engine. The arguments are the member's number, its
/// engine and the database's ID. Once member N is ready, it stores and returns notes on port 911N.
record NoteServer(Database database) {
  private static final Table<String, String> NOTES = Table.of("note", Codec.UTF_8, Codec.UTF_8);

  static void main(String[] args) throws IOException {
    int number = Integer.parseInt(args[0]);
    Node node =
        Node.builder()
            .name("n" + number)
            .data(Path.of("n" + number))
            .kek(KekSource.file(Path.of("kek")))
            .store(args[1])
            .database(args[2])
            .listen("127.0.0.1:711" + number, "127.0.0.1:811" + number)
            .peers("127.0.0.1:8111", "127.0.0.1:8112", "127.0.0.1:8113")
            // This trial stores nothing of value. A real cluster calls tls(...) instead.
            .allowAnyLocalUserToDestroyData()
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(node::close));
    node.awaitReady(Duration.ofMinutes(2));

    HttpServer http = HttpServer.create(new InetSocketAddress("127.0.0.1", 9110 + number), 0);
    http.createContext("/", new NoteServer(node.database())::respond);
    http.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    http.start();
  }

  /// A POST stores its body as the note at its path. Every request returns that note.
  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      String title = exchange.getRequestURI().getPath();
      if (exchange.getRequestMethod().equals("POST")) {
        String text = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        database.run(tx -> tx.put(NOTES, title, text));
      }
      Optional<String> note = database.read(view -> view.get(NOTES, title));
      byte[] body = "%s: %s\n".formatted(title, note.orElse("no such note")).getBytes(UTF_8);
      exchange.sendResponseHeaders(note.isPresent() ? 200 : 404, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
