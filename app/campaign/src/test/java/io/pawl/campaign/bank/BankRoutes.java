// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.bank;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.pawl.core.AsyncKeys;
import io.pawl.core.Codec;
import io.pawl.core.DataKey;
import io.pawl.core.Database;
import io.pawl.core.Node;
import io.pawl.core.Table;
import io.pawl.core.internal.node.peers.PeerClient;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.Problem;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/// The bank's HTTP API. It also has the routes through which the campaign probes and operates a
/// member.
public final class BankRoutes {
  private static final String VALUES_PATH = "/v1/values/";
  private static final Table<String, String> VALUES = Table.of("value", Codec.UTF_8, Codec.UTF_8);

  private final Node node;
  private final Database database;
  private final Bank bank;
  private final PeerClient peers;
  private final String peerAddress;

  /// The ids of the keys that are in the key ring, but no longer active.
  public record OldKeys(List<Long> ids) {
    static OldKeys of(List<DataKey> keys) {
      return new OldKeys(keys.stream().filter(it -> !it.isActive()).map(DataKey::id).toList());
    }
  }

  BankRoutes(Node node, PeerClient peers, String peerAddress) {
    this.node = node;
    this.database = node.database();
    this.bank = new Bank(database);
    this.peers = peers;
    this.peerAddress = peerAddress;
  }

  void listen(int port) throws IOException {
    System.setProperty("sun.net.httpserver.nodelay", "true");
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.createContext("/", this::serve);
    server.setExecutor(Executors.newCachedThreadPool());
    server.start();
  }

  private void serve(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    try {
      respond(
          exchange,
          200,
          route(exchange.getRequestMethod(), exchange.getRequestURI().getPath(), body).join());
    } catch (RuntimeException e) {
      if (e.getCause() instanceof Bank.Declined) {
        respond(exchange, Bank.Declined.STATUS, "declined");
      } else {
        Fault fault = Failures.faultOf(e);
        Problem problem = Problem.of(fault);
        // A node whose disk is full halts, and fails its calls just before the process exits.
        respond(
            exchange, fault.sentinel() == LogError.LOG_FAILED ? 503 : problem.status(), problem);
      }
    }
  }

  private CompletableFuture<?> route(String method, String path, String body) {
    AsyncKeys keys = database.async().keys();
    return switch (method + " " + (path.startsWith(VALUES_PATH) ? VALUES_PATH : path)) {
      case "POST /transfers" -> bank.transfer(Json.read(body, Bank.Transfer.class));
      case "POST /statement" -> bank.statement(body);
      case "GET /watched" -> bank.watched();
      case "POST /customers" -> bank.save(Json.read(body, Bank.Customer.class));
      case "GET /customers" -> bank.customers();
      case "GET /keys/old" -> keys.list().thenApply(OldKeys::of);
      case "POST /keys/retire" -> keys.retire(Long.parseLong(body));
      case "POST /keys/rekey" -> keys.rekey();
      case "POST /keys/replace-kek" -> keys.replaceKek();
      case "POST /backup" -> inThisThread(() -> node.backUp(Path.of(body)));

      case "GET /readyz" -> inThisThread(() -> node.awaitReady(Duration.ZERO));
      case "GET /v1/status" -> status();
      case "PUT " + VALUES_PATH -> database.async().run(tx -> tx.put(VALUES, path, body));
      case "DELETE " + VALUES_PATH -> database.async().run(tx -> tx.remove(VALUES, path));
      case "POST /v1/keys" ->
          keys.rotate(
              DataKey.Purpose.valueOf(
                  Json.read(body, KeyApi.RotateRequest.class).purpose().name()));
      case "POST /v1/compaction" -> database.async().compact();
      default -> throw new IllegalArgumentException("Unknown route %s %s.".formatted(method, path));
    };
  }

  /// Asks this node as a peer would, because [Database#members] needs a leader.
  private CompletableFuture<MemberApi.MemberReport> status() {
    return peers
        .statuses(List.of(peerAddress))
        .thenApply(found ->
            found.stream()
                .map(MemberApi.MemberReport::of)
                .findFirst()
                .orElseThrow(() -> LogError.NO_LEADER.fault("This node has reported no status.")));
  }

  private static CompletableFuture<Void> inThisThread(Runnable action) {
    return CompletableFuture.runAsync(action, Runnable::run);
  }

  private static void respond(HttpExchange exchange, int status, @Nullable Object body)
      throws IOException {
    byte[] json = Json.write(body).getBytes(UTF_8);
    try (exchange) {
      exchange.sendResponseHeaders(status, json.length);
      exchange.getResponseBody().write(json);
    }
  }
}
