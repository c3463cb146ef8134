// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.soak;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableList;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.pawl.campaign.bank.BankProcess;
import io.pawl.campaign.cluster.Machine;
import io.pawl.campaign.cluster.Program;
import io.pawl.campaign.cluster.Testbed;
import io.pawl.core.DataKey.Purpose;
import io.pawl.core.Node;
import io.pawl.core.harness.Jvm;
import io.pawl.core.harness.MemberClient;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.replica.PortRange;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;

/// One member in the soak test. It configures its node as the bank does, and runs the [SoakLoad]
/// when the test asks for it over HTTP.
final class SoakProcess {
  private static final List<String> JVM_OPTIONS =
      List.of(
          // The whole heap is resident from the start, so only native memory can add to that.
          "-Xms256m",
          "-Xmx256m",
          "-XX:+AlwaysPreTouch",
          // A full collection leaves no garbage to be measured.
          "-XX:MarkSweepDeadRatio=0",
          "-Dlogback.configurationFile=bank-logback.xml",
          "-Dsun.net.httpserver.nodelay=true");

  /// With its default number of arenas, glibc retains more and more of the memory that RocksDB has
  /// freed, which looks like a leak.
  private static final String FEW_ARENAS = "MALLOC_ARENA_MAX=2";

  /// One for a round, and one for a rotation at the same time.
  private static final int HTTP_THREADS = 2;

  /// How often a member takes snapshots and backups.
  ///
  /// @param snapshotEvery the number of log entries between snapshots
  record Schedule(int snapshotEvery, Duration backupInterval) {}

  private final Node node;
  private final SoakLoad load;

  private SoakProcess(Node node) {
    this.node = node;
    this.load = new SoakLoad(node.database());
  }

  /// Returns the program for a machine.
  ///
  /// @param overlay classes that replace those under test
  static Program program(
      Testbed cluster, Machine machine, String database, Schedule schedule, List<Path> overlay) {
    int port = PortRange.OF_THIS_JVM.next();
    String settings =
        Json.write(
            BankProcess.Settings.of(
                cluster,
                machine,
                database,
                port,
                cluster.membersCa().map(ca -> BankProcess.Tls.issue(ca, machine.name()))));
    return new Program(
        options -> {
          List<String> all =
              ImmutableList.<String>builder().addAll(options).addAll(JVM_OPTIONS).build();
          return ImmutableList.<String>builder()
              .add("env", FEW_ARENAS)
              .addAll(Jvm.withOverlay(SoakProcess.class, all, overlay))
              .add(
                  settings,
                  Integer.toString(schedule.snapshotEvery()),
                  schedule.backupInterval().toString())
              .build();
        },
        new MemberClient(port, /* tls= */ null),
        /* finalExitCodes= */ Set.of());
  }

  /// The arguments are the settings as JSON, and the two parts of the [Schedule].
  public static void main(String[] args) throws IOException {
    BankProcess.Settings settings = Json.read(args[0], BankProcess.Settings.class);
    Node node =
        BankProcess.builder(settings)
            .snapshotEvery(Integer.parseInt(args[1]))
            .backups(Path.of(settings.backups()), Duration.parse(args[2]), Machine.BACKUPS_KEPT)
            .start();
    node.awaitReady(Deadline.TIMEOUT);

    HttpServer server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), settings.clientPort()), 0);
    server.createContext("/", new SoakProcess(node)::serve);
    server.setExecutor(Executors.newFixedThreadPool(HTTP_THREADS));
    server.start();

    // Standard input ends when the test's JVM exits, however that happens.
    System.in.readAllBytes();
    Runtime.getRuntime().halt(1);
  }

  private void serve(HttpExchange exchange) throws IOException {
    String request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    try {
      respond(exchange, 200, route(exchange.getRequestURI().getPath(), request));
    } catch (IOException | RuntimeException | AssertionError failure) {
      respond(exchange, 500, Throwables.getStackTraceAsString(failure));
    }
  }

  private String route(String path, String request) throws IOException {
    switch (path) {
      case "/readyz" -> node.awaitReady(Deadline.TIMEOUT);
      case "/archive" -> load.fillArchive(Integer.parseInt(request));
      case "/round" -> load.run(Json.read(request, SoakLoad.Round.class));
      case "/check" -> load.assertContents(Json.read(request, SoakLoad.Progress.class));
      case "/rotation" -> node.database().keys().rotate(Purpose.valueOf(request));
      case "/next-backup" -> awaitNextBackup();
      case "/usage" -> {
        return Json.write(Footprint.ProcessUsage.ofThisProcess());
      }
      default -> throw new IllegalArgumentException("Unknown route %s.".formatted(path));
    }
    return "";
  }

  /// Waits for a scheduled backup that begins after this call.
  private void awaitNextBackup() {
    Instant now = Instant.now();
    Deadline.await(
        () -> "there is a backup from after " + now,
        () -> node.metrics().lastBackup().filter(now::isBefore).isPresent());
  }

  private static void respond(HttpExchange exchange, int status, String body) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    }
  }
}
