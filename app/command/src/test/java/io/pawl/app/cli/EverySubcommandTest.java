// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.DataKey.Purpose;
import io.pawl.core.KekSource;
import io.pawl.core.Ledger;
import io.pawl.core.Node;
import io.pawl.core.QuickRecovery;
import io.pawl.core.internal.replica.PortRange;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeName;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// Operates real nodes from their first certificate to a restore, with nothing but `pawl`. The test
/// fails unless every subcommand succeeds on the way, so a new one needs a step here.
@Tag("faults")
final class EverySubcommandTest {
  private final Set<String> succeeded = new HashSet<>();
  private final Addresses n1 = new Addresses("n1", freeAddress(), freeAddress());
  private final Addresses n2 = new Addresses("n2", freeAddress(), freeAddress());
  private final Path home;
  private final Path oldKek;
  private final Path newKek;
  private final Path backup;

  private record Addresses(String node, String raft, String http) {}

  EverySubcommandTest(@TempDir Path home) {
    this.home = home;
    this.oldKek = home.resolve("old-kek");
    this.newKek = home.resolve("new-kek");
    this.backup = home.resolve("backup");
  }

  @Test
  void every_subcommand_works_on_a_real_cluster_or_its_files() throws IOException {
    String database = createDatabase();
    Path data = home.resolve("n1");
    try (Node first = start(n1, database, data, KekSource.file(oldKek));
        Node second = start(n2, database, home.resolve("n2"), KekSource.file(oldKek))) {
      second.awaitReady(Deadline.TIMEOUT);
      join(Ledger.put(first.database(), "key", "value"));
      manageMembers(first);
      manageKeys(first);
    }
    replaceKek(database, data);
    recoverFromCopy(database, data);
    examineFiles(data);
    restoreBackup();
    runCommandsWithoutCluster();

    assertThat(succeeded)
        .as("The subcommands that this test has run")
        .containsExactlyInAnyOrderElementsOf(leavesOf(Pawl.commandLine()).toList());
  }

  private String createDatabase() {
    runCerts("generate certs --members n1,n2 --operator alice");
    runCerts("renew certs members-ca n1 alice");
    run("kek", "generate", oldKek);
    assertThat(run("kek", "check", "--kek", oldKek).out()).contains("usable");
    Path data = home.resolve("n1");
    return ApplicationCluster.databaseIn(
        run("database", "create", "--node=n1", "--data", data, "--store=mvstore", "--kek", oldKek));
  }

  private void manageMembers(Node node) {
    assertThat(operate("status")).contains("serving", "Members:   2");
    assertThat(operate("members", "list")).contains(n1.http(), n2.http());
    assertThat(operate("upgrade")).startsWith("unchanged");
    assertThat(operate("compact")).contains("n1", "n2");

    operate("members", "remove", "n2");
    assertThat(node.database().members()).hasSize(1);
  }

  private void manageKeys(Node node) {
    long first = activeRaftKey(node);
    NodeId writer = NodeId.of(new NodeName("n1"));
    String registration = "%s +%s +%s +\\d+ +\\d+ ".formatted(first, writer.slot(), writer);
    assertThat(operate("writers", "list")).containsPattern(registration);

    assertThat(operate("keys", "list"))
        .containsPattern("(?m) raft +active +\\S+ +1 +655\\d\\d$")
        .containsPattern("(?m) storage +active +\\S+ +0 +-$");
    assertThat(operate("keys", "list", "--json"))
        .contains("\"writers\":0,\"epochs_left\":null")
        .contains("\"writers\":1,\"epochs_left\":655");

    operate("rotate", "--purpose=raft");
    long second = activeRaftKey(node);
    assertThat(second).isNotEqualTo(first);
    join(Ledger.put(node.database(), "key", "value"));

    operate("keys", "retire", first);
    assertThat(operate("keys", "list")).doesNotContain(first + " ");
    assertThat(operate("writers", "list")).contains(second + " ").doesNotContain(first + " ");
    assertThat(operate("writers", "list", "--dek", first))
        .containsPattern(registration)
        .doesNotContain(second + " ");

    operate("rekey");
    assertThat(operate("keys", "list")).doesNotContain(second + " ");
  }

  private static long activeRaftKey(Node node) {
    return node.database().keys().active(Purpose.RAFT);
  }

  private void replaceKek(String database, Path data) {
    run("kek", "generate", newKek);
    KekSource both = KekSource.file(newKek).replacing(KekSource.file(oldKek));
    try (Node node = start(n1, database, data, both)) {
      node.awaitReady(Deadline.TIMEOUT);
      assertThat(operate("kek", "status")).doesNotContain("no longer needed");
      assertThat(operate("kek", "replace")).startsWith("replaced: ");
      assertThat(operate("kek", "replace")).startsWith("unchanged: ");
      assertThat(operate("kek", "status")).contains("no longer needed");

      assertThat(operate("snapshot")).startsWith("n1: snapshot at");
      operate("backup", "create", backup);
      // Leaves a commit in the log, for check-nonces.
      join(Ledger.put(node.database(), "key", "value"));
    }
  }

  /// A member is suspended on a copy of its directory, because the original might still run.
  private void recoverFromCopy(String database, Path data) throws IOException {
    Path copy = home.resolve("copy");
    TestDirectories.copy(data, copy);
    try (Node node = start(n1, database, copy, KekSource.file(newKek))) {
      assertThat(operate("recover", "--yes")).contains("Database ID: " + database);
      assertThat(join(Ledger.get(node.database(), "key"))).contains("value");
    }
  }

  private void examineFiles(Path data) throws IOException {
    assertThat(run("inspect", data, "--kek", newKek).out()).contains("No damage found");
    assertThat(run("check-nonces", data, "--kek", newKek).out()).contains("CIPHERTEXTS");

    assertThat(run("backup", "check", backup, "--kek", newKek).out()).contains("is authentic");
    assertThat(run("backup", "list", backup, "--kek", newKek).out()).containsPattern("entry +1 ");
    assertThat(run("backup", "export", backup, "--kek", newKek).out()).contains("\"value\"}");
  }

  private void restoreBackup() {
    Path data = home.resolve("restored");
    Output restored =
        run(
            "database",
            "restore",
            backup,
            "--node=n1",
            "--data=" + data,
            "--store=mvstore",
            "--kek=" + newKek);

    String database = ApplicationCluster.databaseIn(restored);
    try (Node node = start(n1, database, data, KekSource.file(newKek))) {
      assertThat(join(Ledger.get(node.database(), "key"))).contains("value");
    }
  }

  private void runCommandsWithoutCluster() {
    assertThat(run("help", "writers", "list").out()).startsWith("Usage: pawl writers list");
    assertThat(run("generate-completion").out()).contains("check-nonces");
    assertThat(run("demo").out()).contains("$ pawl writers list", " 0 reused nonces");
  }

  private Node start(Addresses own, String database, Path data, KekSource kek) {
    return QuickRecovery.builder()
        .name(own.node())
        .database(database)
        .data(data)
        .store("mvstore")
        .diskReserve(0)
        .kek(kek)
        .listen(own.raft(), own.http())
        .peers(n1.http())
        .tls(certs(own.node() + ".pem"), certs(own.node() + ".key"), certs("members-ca.pem"))
        .start();
  }

  private static String freeAddress() {
    return "127.0.0.1:" + PortRange.OF_THIS_JVM.next();
  }

  private Path certs(String file) {
    return home.resolve("certs").resolve(file);
  }

  /// Runs a command against n1 with the operator's certificate, and returns its output.
  @CanIgnoreReturnValue
  private String operate(Object... command) {
    Stream<String> connection =
        Stream.of(
            Output.UNTIL_DEADLINE,
            "--addr=https://" + n1.http(),
            "--tls-ca=" + certs("members-ca.pem"),
            "--tls-cert=" + certs("alice.pem"),
            "--tls-key=" + certs("alice.key"));
    return run(Stream.concat(Stream.of(command), connection).toArray()).out();
  }

  @CanIgnoreReturnValue
  private Output run(Object... command) {
    String[] arguments = Stream.of(command).map(Object::toString).toArray(String[]::new);
    Output output = Output.of(arguments);
    assertThat(output.code()).as("%s: %s", List.of(arguments), output).isZero();
    recordSuccess(arguments);
    return output;
  }

  /// Only a child process has Bouncy Castle on its class path.
  private void runCerts(String arguments) {
    new Shell(home).run("pawl certs " + arguments);
    recordSuccess(("certs " + arguments).split(" ", -1));
  }

  private void recordSuccess(String... arguments) {
    List<CommandLine> path = Pawl.commandLine(arguments).parseArgs(arguments).asCommandLineList();
    succeeded.add(path.getLast().getCommandSpec().qualifiedName());
  }

  private static Stream<String> leavesOf(CommandLine command) {
    return command.getSubcommands().isEmpty()
        ? Stream.of(command.getCommandSpec().qualifiedName())
        : command.getSubcommands().values().stream().flatMap(EverySubcommandTest::leavesOf);
  }
}
