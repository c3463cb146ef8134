// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign.bank;

import static java.util.Objects.requireNonNull;

import io.pawl.app.cli.command.ExitCode;
import io.pawl.core.KekSource;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.core.internal.node.peers.HttpPeerTransport;
import io.pawl.core.internal.node.peers.PeerClient;
import io.pawl.core.internal.protocol.Problem;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.domain.fault.Fault;
import io.pawl.secrets.plugin.campaign.cluster.Machine;
import io.pawl.secrets.plugin.harness.TestNode;
import io.pawl.secrets.plugin.logging.ServerLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** One member of the bank, with the settings and exit codes that {@code pawl serve} would have. */
public final class BankProcess {

  /** The only argument of the process, as JSON. */
  public record Settings(
      String name,
      String data,
      String database,
      String backups,
      String engine,
      String kek,
      Optional<String> oldKek,
      int raftPort,
      int peerPort,
      int clientPort,
      List<String> peers,
      int snapshotEvery,
      Optional<Tls> tls) {

    static Settings of(Machine machine, String database, List<String> peers) {
      TestNode node = machine.node();
      return new Settings(
          node.name,
          node.data.toString(),
          database,
          machine.backups().toString(),
          node.engine,
          node.kek.toString(),
          Optional.ofNullable(node.oldKek).map(Path::toString),
          node.listen.getPort(),
          node.port(),
          node.http().port(),
          peers,
          node.snapshotEvery,
          Optional.ofNullable(node.security.tls())
              .map(files -> Tls.of(files, requireNonNull(node.security.membersCa()))));
    }

    String advertised(int port) {
      return name + ":" + port;
    }

    KekSource kekSource() {
      KekSource current = KekSource.parse(kek);
      return oldKek.map(KekSource::parse).map(current::replacing).orElse(current);
    }
  }

  /** The PEM files for connections between members. Clients always use plain HTTP. */
  public record Tls(String certificate, String key, String membersCa) {
    static Tls of(TlsFiles files, Path membersCa) {
      return new Tls(files.certificate().toString(), files.key().toString(), membersCa.toString());
    }

    TlsFiles files() {
      return new TlsFiles(Path.of(certificate), Path.of(key), List.of(Path.of(membersCa)));
    }
  }

  private BankProcess() {}

  /** Creates the database on the first machine, and makes all of them run the bank. */
  public static void installOn(List<Machine> machines) {
    List<String> peers = machines.stream().map(it -> it.node().httpAddress().toString()).toList();
    TestNode first = machines.get(0).node();
    String database =
        Node.builder()
            .name(first.name)
            .data(first.data)
            .kek(KekSource.file(first.kek))
            .store(first.engine)
            .create();
    for (Machine machine : machines) {
      machine
          .node()
          .runInstead(BankProcess.class, () -> Json.write(Settings.of(machine, database, peers)));
    }
  }

  public static void main(String[] args) throws IOException {
    // The campaign searches the output for plaintext and false alarms, so the log must go there.
    System.setProperty("logback.configurationFile", "pawl-logback.xml");
    Settings settings = Json.read(args[0], Settings.class);
    Node node;
    try {
      node = builder(settings).start();
    } catch (Fault cannotStart) {
      exit(cannotStart, ExitCode.of(cannotStart.sentinel()));
      return;
    }
    Runtime.getRuntime().addShutdownHook(new Thread(node::close));
    PeerClient peers =
        new PeerClient(
            new HttpPeerTransport(
                settings.tls().map(it -> Credentials.of(it.files()).context()).orElse(null),
                Problem.NODE_SENTINELS));
    new BankRoutes(node, peers, settings.advertised(settings.peerPort()))
        .listen(settings.clientPort());
    node.awaitReady(Duration.ofDays(1));
  }

  private static NodeBuilder builder(Settings settings) {
    NodeBuilder builder =
        Node.builder()
            .name(settings.name())
            .data(Path.of(settings.data()))
            .database(settings.database())
            .kek(settings.kekSource())
            .store(settings.engine())
            .listen("127.0.0.1:" + settings.raftPort(), "127.0.0.1:" + settings.peerPort())
            .advertise(
                settings.advertised(settings.raftPort()), settings.advertised(settings.peerPort()))
            .peers(settings.peers().toArray(String[]::new))
            .snapshotEvery(settings.snapshotEvery())
            .diskReserve(Machine.RESERVE_BYTES)
            .scrubInterval(Machine.SCRUB_INTERVAL)
            .backups(Path.of(settings.backups()), Machine.BACKUP_INTERVAL, Machine.BACKUPS_KEPT)
            .onHalt(BankProcess::halt);
    return settings
        .tls()
        .map(Tls::files)
        .map(it -> builder.tls(it.certificate(), it.key(), it.authorities().get(0)))
        .orElseGet(builder::allowAnyLocalUserToReadKeysAndDeleteRows);
  }

  private static void halt(Fault reason) {
    exit(reason, ExitCode.of(reason.sentinel()) == ExitCode.DISK ? ExitCode.DISK : ExitCode.HALTED);
  }

  private static void exit(Fault reason, ExitCode code) {
    LoggerFactory.getLogger(BankProcess.class).error("This node cannot continue.", reason);
    ServerLog.installed().ifPresent(ServerLog::stop);
    Runtime.getRuntime().halt(code.code());
  }
}
