// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.bank;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.pawl.app.cli.command.ExitCode;
import io.pawl.campaign.cluster.Machine;
import io.pawl.campaign.cluster.Program;
import io.pawl.campaign.cluster.Testbed;
import io.pawl.core.KekSource;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.core.harness.Jvm;
import io.pawl.core.harness.MemberClient;
import io.pawl.core.internal.node.peers.HttpPeerTransport;
import io.pawl.core.internal.node.peers.PeerClient;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.core.internal.replica.PortRange;
import io.pawl.domain.fault.Fault;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/// One member of the bank, which exits with the codes of the `pawl` command.
public final class BankProcess {
  /// A restart cannot fix the errors with these codes.
  private static final ImmutableSet<Integer> FINAL_EXIT_CODES =
      ImmutableSet.of(
          ExitCode.USAGE.code(),
          ExitCode.KEK.code(),
          ExitCode.REGISTRATION_REFUSED.code(),
          ExitCode.INTEGRITY.code(),
          ExitCode.HALTED.code());

  /// The only argument of the process, as JSON.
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
      Optional<Tls> tls) {

    public static Settings of(
        Testbed cluster, Machine machine, String database, int clientPort, Optional<Tls> tls) {
      return new Settings(
          machine.name(),
          machine.data().toString(),
          database,
          machine.backups().toString(),
          machine.engine(),
          cluster.kek().toString(),
          cluster.oldKek().map(Path::toString),
          machine.raftPort(),
          machine.httpPort(),
          clientPort,
          cluster.machines().stream().map(Machine::httpAddress).toList(),
          tls);
    }

    String advertised(int port) {
      return name + ":" + port;
    }

    KekSource kekSource() {
      KekSource current = KekSource.parse(kek);
      return oldKek.map(KekSource::parse).map(current::replacing).orElse(current);
    }
  }

  /// The PEM files for connections between members. Clients always use plain HTTP.
  public record Tls(String certificate, String key, String membersCa) {
    public static Tls issue(TestCa membersCa, String host) {
      TlsFiles files = membersCa.issueForHost(host);
      return new Tls(
          files.certificate().toString(), files.key().toString(), membersCa.file().toString());
    }

    TlsFiles files() {
      return new TlsFiles(Path.of(certificate), Path.of(key), Path.of(membersCa));
    }
  }

  private BankProcess() {}

  static Program program(Testbed cluster, Machine machine, String database) {
    int clientPort = PortRange.OF_THIS_JVM.next();
    Optional<Tls> tls = cluster.membersCa().map(ca -> Tls.issue(ca, machine.name()));
    return new Program(
        options ->
            ImmutableList.<String>builder()
                .addAll(Jvm.command(BankProcess.class, options))
                .add(Json.write(Settings.of(cluster, machine, database, clientPort, tls)))
                .build(),
        new MemberClient(clientPort, /* tls= */ null),
        FINAL_EXIT_CODES);
  }

  public static void main(String[] args) throws IOException {
    // The campaign searches the output for plaintext and false alarms, so the log must go there.
    System.setProperty("logback.configurationFile", "bank-logback.xml");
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
                settings.tls().map(it -> Credentials.of(it.files()).context()).orElse(null)));
    new BankRoutes(node, peers, settings.advertised(settings.peerPort()))
        .listen(settings.clientPort());
    node.awaitReady(Duration.ofDays(1));
  }

  /// Configures a node, which ends the process if it halts.
  public static NodeBuilder builder(Settings settings) {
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
            .snapshotEvery(Machine.SNAPSHOT_EVERY)
            .diskReserve(Machine.RESERVE_BYTES)
            .scrubInterval(Machine.SCRUB_INTERVAL)
            .backups(Path.of(settings.backups()), Machine.BACKUP_INTERVAL, Machine.BACKUPS_KEPT)
            .onHalt(BankProcess::halt);
    return settings
        .tls()
        .map(Tls::files)
        .map(it -> builder.tls(it.certificate(), it.key(), it.ca()))
        .orElseGet(builder::allowAnyLocalUserToDestroyData);
  }

  private static void halt(Fault reason) {
    exit(reason, ExitCode.of(reason.sentinel()) == ExitCode.DISK ? ExitCode.DISK : ExitCode.HALTED);
  }

  private static void exit(Fault reason, ExitCode code) {
    LoggerFactory.getLogger(BankProcess.class).error("This node cannot continue.", reason);
    Runtime.getRuntime().halt(code.code());
  }
}
