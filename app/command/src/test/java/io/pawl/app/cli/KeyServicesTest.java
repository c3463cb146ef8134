// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.DataKey.Purpose;
import io.pawl.core.KekSource;
import io.pawl.core.Ledger;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.core.internal.kek.Vault;
import io.pawl.core.internal.kek.aws.Moto;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.core.internal.replica.PortRange;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs a node and the `pawl` command with a KEK in Vault, or in an emulator of AWS KMS.
@Tag("external")
final class KeyServicesTest {
  private final String http = "127.0.0.1:" + PortRange.OF_THIS_JVM.next();

  @TempDir private Path home;

  @Test
  void a_node_serves_through_an_outage_and_waits_if_it_starts_during_one() throws IOException {
    try (Vault vault = new Vault(home.resolve("vault"))) {
      vault.followGuide();
      String locator = vault.locator("pawl", Vault.GUIDE_TOKEN);
      TestCa members = new TestCa(home, "members");
      NodeBuilder builder = createClusterOfOne(KekSource.parse(locator), members);
      Path backup = home.resolve("backup");

      try (Node node = builder.start()) {
        node.awaitReady(Deadline.TIMEOUT);

        vault.pause();
        assertServes(node, "paused");
        downloadBackup(backup, members);
        assertThatThrownBy(() -> join(node.database().async().keys().rotate(Purpose.STORAGE)))
            .hasMessageContainingAll("KEK_UNAVAILABLE", "did not respond within 3 seconds");

        vault.kill();
        assertServes(node, "killed");
        Path unverified = home.resolve("unverified");
        assertThatThrownBy(() -> node.backUp(unverified)).hasMessageContaining("KEK_UNAVAILABLE");
        assertThat(unverified).doesNotExist();
      }

      for (String command :
          List.of(
              "backup check " + backup,
              "inspect " + home.resolve("data"),
              "check-nonces " + home.resolve("data"))) {
        Output output = Output.of("%s --kek %s".formatted(command, locator).split(" "));
        assertThat(output.err()).as(command).contains("KEK_UNAVAILABLE", "is unreachable");
        assertThat(output.code()).as(command).isEqualTo(12);
      }

      // A node that is waiting can be closed.
      try (Node node = builder.start()) {
        awaitKekProblem(node, "is unreachable");
      }

      vault.restart();
      try (Node node = builder.start()) {
        awaitKekProblem(node, "Vault is sealed");
        vault.unseal();
        node.awaitReady(Deadline.TIMEOUT);
        assertThat(join(Ledger.get(node.database(), "killed"))).contains("killed");
      }
    }
  }

  @Test
  void a_database_moves_from_a_file_to_vault_to_kms_and_to_another_file() throws IOException {
    try (Vault vault = new Vault(home.resolve("vault"));
        Moto moto = new Moto(home)) {
      vault.followGuide();
      KekSource old = KekSource.generate(home.resolve("first-kek"));
      builder(old).create();
      try (Node node = startReady(old)) {
        assertServes(node, "first");
      }

      for (KekSource next :
          List.of(
              KekSource.parse(vault.locator("pawl", Vault.GUIDE_TOKEN)),
              KekSource.parse(moto.createKey() + "?endpoint=" + moto.endpoint()),
              KekSource.generate(home.resolve("last-kek")))) {
        try (Node node = startReady(next.replacing(old))) {
          node.database().keys().replaceKek();
        }
        try (Node node = startReady(next)) {
          assertThat(join(Ledger.get(node.database(), "first"))).contains("first");
        }
        old = next;
      }
    }
  }

  /// Sets the variables that EKS gives a pod whose service account has an IAM role.
  @Test
  void an_aws_web_identity_token_is_enough_and_no_credential_is_logged() throws IOException {
    try (Moto moto = new Moto(home)) {
      Path token = Files.writeString(home.resolve("jwt"), "s3cret");
      Map<String, String> environment =
          Map.of(
              "AWS_WEB_IDENTITY_TOKEN_FILE", token.toString(),
              "AWS_ROLE_ARN", "arn:aws:iam::123456789012:role/pawl",
              "AWS_REGION", "us-east-2",
              "AWS_ENDPOINT_URL", moto.endpoint().toString(),
              "AWS_EC2_METADATA_DISABLED", "true",
              "PAWL_LOG", "TRACE");

      assertThat(new Shell(home, environment).run("pawl kek check --kek " + moto.createKey()))
          .contains("usable awskms KEK")
          .doesNotContainIgnoringCase("s3cret", "x-amz-security-token");
    }
  }

  @Test
  void a_lookup_of_aws_credentials_that_hangs_times_out() throws IOException {
    // cat waits for input until the command exits, so no request is ever sent.
    Files.writeString(home.resolve("config"), "[default]\ncredential_process = cat\n");
    Shell shell =
        new Shell(
            home, Map.of("AWS_CONFIG_FILE", "config", "AWS_ENDPOINT_URL", "http://127.0.0.1:1"));

    assertThat(shell.run("! pawl kek check --kek arn:aws:kms:eu-west-1:123456789012:key/1"))
        .contains("KEK_UNAVAILABLE", "did not respond within 10 seconds");
  }

  private NodeBuilder builder(KekSource kek) {
    return Node.builder().store("mvstore").data(home.resolve("data")).kek(kek);
  }

  /// Unlike a standalone node, a node with peers returns from its start before it is ready.
  private NodeBuilder createClusterOfOne(KekSource kek, TestCa members) {
    TlsFiles tls = members.issueForServer("n1");
    NodeBuilder builder =
        builder(kek)
            .name("n1")
            .listen("127.0.0.1:" + PortRange.OF_THIS_JVM.next(), http)
            .peers(http)
            .tls(tls.certificate(), tls.key(), members.file());
    return builder.database(builder.create());
  }

  private void downloadBackup(Path file, TestCa members) {
    TlsFiles operator = members.issueForOperator("alice");
    Output output =
        Output.of(
            "backup",
            "create",
            file.toString(),
            Output.UNTIL_DEADLINE,
            "--addr=https://" + http,
            "--tls-ca=" + members.file(),
            "--tls-cert=" + operator.certificate(),
            "--tls-key=" + operator.key());
    assertThat(output.code()).as("%s", output).isZero();
  }

  private Node startReady(KekSource kek) {
    Node node = builder(kek).start();
    node.awaitReady(Deadline.TIMEOUT);
    return node;
  }

  /// Writes, reads, and takes a snapshot.
  private static void assertServes(Node node, String key) {
    join(Ledger.put(node.database(), key, key));
    assertThat(join(Ledger.get(node.database(), key))).contains(key);
    node.database().compact();
    assertThat(node.health().isReady()).as("%s", node.health()).isTrue();
  }

  private static void awaitKekProblem(Node node, String reason) {
    Deadline.await(
        () -> "'%s' is among the problems of %s".formatted(reason, node.health()),
        () -> {
          String problems = node.health().problems().toString();
          return problems.contains("Waiting for the KEK.") && problems.contains(reason);
        });
  }
}
