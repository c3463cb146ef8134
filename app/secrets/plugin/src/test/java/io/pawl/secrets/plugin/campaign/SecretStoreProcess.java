// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign;

import static java.util.stream.Collectors.toSet;

import io.pawl.app.harness.PawlJvm;
import io.pawl.campaign.cluster.Machine;
import io.pawl.campaign.cluster.Program;
import io.pawl.campaign.cluster.Testbed;
import io.pawl.core.harness.MemberClient;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** Runs {@code pawl serve} on the campaign's machines, under the rules of Pawl's systemd unit. */
final class SecretStoreProcess {
  private static final Path UNIT = Path.of("../deploy/systemd/pawl.service");
  private static final String PREVENT_RESTART = "RestartPreventExitStatus=";
  private static final String OPERATOR = "ops";

  private SecretStoreProcess() {}

  static void installOn(Testbed cluster) throws IOException {
    Set<Integer> finalExitCodes = finalExitCodes();
    TestCa clientCa = new TestCa(Files.createDirectory(cluster.newFile()), "ca");
    Optional<SSLContext> operator =
        cluster
            .membersCa()
            .map(
                ca ->
                    Credentials.of(clientCa.issue(OPERATOR).withAuthorities(ca.file())).context());
    cluster.install(
        machine -> {
          List<String> tls =
              cluster.membersCa().map(ca -> tlsArguments(machine, ca, clientCa)).orElse(List.of());
          return new Program(
              options ->
                  Stream.of(PawlJvm.pawl(options, List.of()), arguments(cluster, machine), tls)
                      .flatMap(List::stream)
                      .toList(),
              new MemberClient(machine.httpPort(), operator.orElse(null)),
              finalExitCodes);
        });
  }

  private static Set<Integer> finalExitCodes() throws IOException {
    return Files.readAllLines(UNIT).stream()
        .filter(line -> line.startsWith(PREVENT_RESTART))
        .flatMap(line -> Stream.of(line.substring(PREVENT_RESTART.length()).split(" ")))
        .map(Integer::valueOf)
        .collect(toSet());
  }

  private static List<String> arguments(Testbed cluster, Machine machine) {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "serve",
                "--node=" + machine.name(),
                "--data=" + machine.data(),
                "--store=" + machine.engine(),
                "--listen=127.0.0.1:" + machine.raftPort(),
                "--advertise-listen=" + machine.raftAddress(),
                "--http=127.0.0.1:" + machine.httpPort(),
                "--advertise-http=" + machine.httpAddress(),
                "--join=" + cluster.machines().get(0).httpAddress(),
                "--snapshot-every=" + Machine.SNAPSHOT_EVERY,
                "--reserve=" + Machine.RESERVE_BYTES,
                "--scrub-interval=%ss".formatted(Machine.SCRUB_INTERVAL.toSeconds()),
                "--backup-dir=" + machine.backups(),
                "--backup-interval=%ss".formatted(Machine.BACKUP_INTERVAL.toSeconds()),
                "--backup-keep=" + Machine.BACKUPS_KEPT,
                "--kek=" + cluster.kek()));
    cluster.oldKek().ifPresent(old -> arguments.add("--old-kek=" + old));
    return arguments;
  }

  private static List<String> tlsArguments(Machine machine, TestCa membersCa, TestCa clientCa) {
    TlsFiles own = membersCa.issueForHost(machine.name());
    return List.of(
        "--operators=" + OPERATOR,
        "--tls-cert=" + own.certificate(),
        "--tls-key=" + own.key(),
        "--tls-ca=" + clientCa.file(),
        "--members-ca=" + membersCa.file());
  }
}
