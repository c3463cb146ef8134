// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.KekSource;
import io.pawl.core.Ledger;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.core.internal.replica.PortRange;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The only member of an application's cluster, with its files below one directory.
final class LedgerNode implements AutoCloseable {
  /// The start of every value, which no command may print.
  static final String SECRET = "distinctive-plaintext";

  final Path data;
  final Path kek;

  private final String http;
  private final TestCa ca;
  private final Node node;

  /// Starts the node, and creates its database first if the directory has none.
  LedgerNode(Path home) {
    this.data = dataIn(home);
    this.kek = kekIn(home);
    List<String> addresses = addressesIn(home);
    this.http = addresses.get(1);
    this.ca = new TestCa(home, "members");
    TlsFiles certificate = ca.issueForServer("n1");
    NodeBuilder builder = Node.builder().data(data).kek(KekSource.file(kek)).store("mvstore");
    if (Files.notExists(kek)) {
      KekSource.generate(kek);
      builder.create();
    }
    this.node =
        builder
            .name("n1")
            .database(Node.databaseIdOf(data).orElseThrow())
            .listen(addresses.get(0), http)
            .peers(http)
            .tls(certificate.certificate(), certificate.key(), ca.file())
            .start();
    node.awaitReady(Deadline.TIMEOUT);
  }

  /// The Raft and HTTP addresses, which a restart keeps, so that the cluster's record is right.
  private static List<String> addressesIn(Path home) {
    Path file = home.resolve("addresses");
    try {
      if (Files.notExists(file)) {
        Files.write(
            file,
            Stream.generate(() -> "127.0.0.1:" + PortRange.OF_THIS_JVM.next()).limit(2).toList());
      }
      return Files.readAllLines(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Path dataIn(Path home) {
    return home.resolve("data");
  }

  static Path kekIn(Path home) {
    return home.resolve("kek");
  }

  void put(String key) {
    join(Ledger.put(node.database(), key, SECRET + key));
  }

  /// Runs a command against this node as an operator, and asserts that it succeeds.
  void run(String command) {
    TlsFiles operator = ca.issueForOperator("alice");
    Output output =
        Output.of(
            command,
            Output.UNTIL_DEADLINE,
            "--addr=https://" + http,
            "--tls-ca=" + ca.file(),
            "--tls-cert=" + operator.certificate(),
            "--tls-key=" + operator.key());
    assertThat(output.code()).as("%s", output).isZero();
  }

  @Override
  public void close() {
    node.close();
  }

  /// Starts the node in the directory that the first argument names, and writes the second one.
  public static void main(String[] args) {
    try (LedgerNode node = new LedgerNode(Path.of(args[0]))) {
      node.put(args[1]);
    }
  }
}
