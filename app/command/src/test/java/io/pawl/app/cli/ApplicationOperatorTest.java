// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static io.pawl.ports.testkit.Deadline.join;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.cli.command.ExitCode;
import io.pawl.core.DataKey;
import io.pawl.core.Database;
import io.pawl.core.Ledger;
import io.pawl.core.Member;
import io.pawl.core.Node;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.core.internal.replica.PortRange;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// The `pawl` command operates a running application, which has no code for that.
@Tag("faults")
final class ApplicationOperatorTest {
  private static final String KEY = "a-secret-key";
  private static final String VALUE = "a-secret-value";

  private final Logger logger = (Logger) LoggerFactory.getLogger("io.pawl.core");
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final StringBuilder printed = new StringBuilder();

  @TempDir Path home;

  @BeforeEach
  void captureLog() {
    log.start();
    logger.setLevel(Level.DEBUG);
    logger.setAdditive(false);
    logger.addAppender(log);
  }

  @AfterEach
  void nothing_has_revealed_the_row() {
    logger.detachAppender(log);
    logger.setAdditive(true);
    logger.setLevel(null);
    assertThat(logged() + printed).doesNotContain(KEY, VALUE);
  }

  @Test
  void keys_and_backups_are_managed_and_each_change_is_logged_with_its_sender() throws Exception {
    try (ApplicationCluster cluster = start(1)) {
      assertThat(succeed(cluster, "status"))
          .contains("serving", cluster.database, "Leader:    n0")
          .doesNotContain("Warning");
      long old = cluster.node(0).database().keys().active(DataKey.Purpose.RAFT);
      succeed(cluster, "rotate", "--purpose=raft");
      succeed(cluster, "keys", "retire", Long.toString(old));
      succeed(cluster, "rotate", "--every=30d");
      assertThat(succeed(cluster, "keys", "list")).contains("every 30d").doesNotContain(old + " ");
      for (String command : List.of("rekey", "snapshot", "compact", "upgrade")) {
        succeed(cluster, command);
      }

      Path backup = home.resolve("backup");
      succeed(cluster, "backup", "create", backup.toString());
      assertThat(Output.of("backup", "list", backup.toString(), "--kek=" + cluster.kek).out())
          .containsPattern("entry +1 +" + (KEY + VALUE).length());

      assertThat(cluster.run("keys", "retire", "1").err()).contains("KEY_UNKNOWN");
      send(cluster, request(cluster, "/v1/members/n9%20has%20succeeded.%0A").DELETE());
      assertThat(logged())
          .contains(
              Stream.of(
                      "key.rotate raft has started",
                      "key.rotate raft has succeeded",
                      "key.retire " + old + " has succeeded",
                      "key.retire 1 has ended with KEY_UNKNOWN",
                      "key.rekey has succeeded",
                      "backup.create has succeeded",
                      "backup.download has started",
                      "member.remove n9%20has%20succeeded.%0A has started")
                  .map("Operator alice at 127.0.0.1: "::concat)
                  .toList());
    }
  }

  @Test
  void a_rotation_that_is_sent_twice_takes_effect_once() throws Exception {
    try (ApplicationCluster cluster = start(1)) {
      HttpRequest.Builder rotation =
          request(cluster, "/v1/keys")
              .header("Idempotency-Key", "1-0123456789")
              .POST(BodyPublishers.ofString("{\"purpose\": \"raft\"}"));

      String first = send(cluster, rotation);

      assertThat(send(cluster, rotation)).isEqualTo(first);
      assertThat(cluster.node(0).database().keys().list()).hasSize(3);
    }
  }

  @Test
  void an_operator_with_a_member_certificate_is_logged_and_cannot_forge_a_line() throws Exception {
    try (ApplicationCluster cluster = start(1)) {
      String join =
          """
          {"cluster": "", "id": "alice-1", "address": "a:1\\nforged", "listen": "a:2", \
          "member": false, "supported_version": 7}\
          """;

      TlsFiles alice = cluster.ca.issueForServer("alice");
      sendAs(alice, request(cluster, "/v1/compaction?member=n0").POST(BodyPublishers.noBody()));

      assertThat(logged()).contains("Member alice at 127.0.0.1 has requested /v1/compaction.");
      assertThat(sendAs(alice, request(cluster, "/v1/members").POST(BodyPublishers.ofString(join))))
          .contains("control characters");
    }
  }

  @Test
  void a_backup_and_a_compaction_skip_an_address_that_is_down() {
    try (ApplicationCluster cluster = start(1)) {
      cluster.addressesBeforeNode0.add("127.0.0.1:" + PortRange.OF_THIS_JVM.next());

      succeed(cluster, "backup", "create", home.resolve("backup").toString());
      succeed(cluster, "compact");
    }
  }

  @Test
  void a_failed_handshake_is_reported_with_its_cause_and_the_options_to_check() {
    try (ApplicationCluster cluster = start(1)) {
      TlsFiles ofAnotherCluster = new TestCa(home, "others").issueForOperator("alice");

      Output untrusted =
          Output.of(
              "status",
              "--addr=https://" + cluster.http(0),
              "--tls-ca=" + ofAnotherCluster.ca(),
              "--tls-cert=" + ofAnotherCluster.certificate(),
              "--tls-key=" + ofAnotherCluster.key(),
              Output.UNTIL_DEADLINE);
      Output plaintext =
          Output.of("status", "--addr=http://" + cluster.http(0), Output.UNTIL_DEADLINE);

      assertThat(untrusted.err())
          .startsWith("TLS_FAILED")
          .contains("not signed by a trusted CA", "--tls-ca");
      assertThat(plaintext.err()).startsWith("TLS_REQUIRED");
    }
  }

  @Test
  void only_a_certificate_from_the_members_ca_can_operate_and_only_if_the_application_allows_it()
      throws Exception {
    try (ApplicationCluster cluster = start(1)) {
      TlsFiles stranger = new TestCa(home, "others").issue("mallory");
      for (List<String> command : List.of(List.of("status"), List.of("rotate", "--purpose=raft"))) {
        assertThat(cluster.runAs(stranger, command.toArray(String[]::new)).code()).isNotZero();
      }

      cluster.startAll(n -> cluster.builder(n).disableOperatorRoutes());
      assertThat(cluster.run("rotate", "--purpose=raft").err()).contains("turned off");
      assertThat(cluster.run("writers", "list", "--dek=1").err()).contains("turned off");
      assertThat(cluster.run("backup", "create", home.resolve("backup").toString()).err())
          .contains("turned off");
      assertThat(
              send(
                  cluster,
                  request(cluster, "/v1/cluster?from=data&force=true")
                      .POST(BodyPublishers.noBody())))
          .contains("turned off");
      succeed(cluster, "status");
      succeed(cluster, "members", "list");

      cluster.startAll(n -> cluster.unprotected(n).allowAnyLocalUserToDestroyData());
      assertThat(Output.of("rotate", "--purpose=raft", "--addr=http://" + cluster.http(0)).err())
          .contains("cannot authenticate an operator");

      assertThat(cluster.node(0).database().keys().list()).hasSize(2);
    }
  }

  @Test
  void a_cluster_shrinks_loses_its_quorum_and_is_recovered() throws IOException {
    try (ApplicationCluster cluster = start(3)) {
      Database last = cluster.node(2).database();
      last.removeMember(
          last.members().stream()
              .filter(it -> it.name().equals("n2"))
              .findFirst()
              .orElseThrow()
              .id());
      assertThat(succeed(cluster, "members", "list")).contains("n1-").doesNotContain("n2-");

      cluster.stop(1);
      Deadline.await(
          () -> cluster.run("status").out().contains("Warning:   n0: n1 is unreachable"));
      Output status = cluster.run("status");
      assertThat(status.code()).isEqualTo(ExitCode.NO_QUORUM.code());
      assertThat(status.out()).contains("no quorum", "may be out of date");
      Database survivor = cluster.node(0).database();
      assertThat(survivor.members()).hasSize(2).noneMatch(Member::isConfirmed);

      assertThat(cluster.run("recover", "--yes").err()).contains("RECOVERY_UNSAFE");
      Output recovery = cluster.run("recover", "--force");

      assertThat(ApplicationCluster.databaseIn(recovery)).isNotEqualTo(cluster.database);

      assertThat(join(Ledger.get(survivor, KEY))).contains(VALUE);
      join(Ledger.put(survivor, "after", "the recovery"));

      String newId = ApplicationCluster.databaseIn(recovery);
      awaitWarning(cluster.node(0), "The database's ID is now " + newId);

      cluster.start(1);
      awaitWarning(cluster.node(1), "A peer belongs to another cluster");
      Node returned = cluster.node(1);
      Deadline.await(() -> returned.health().problems().toString().contains("superseded"));

      cluster.stop(1);
      cluster.stop(0);
      MoreFiles.deleteRecursively(cluster.data(1), RecursiveDeleteOption.ALLOW_INSECURE);
      cluster.database = newId;
      cluster.start(0);
      cluster.start(1);
      cluster.node(1).awaitReady(Deadline.TIMEOUT);

      // Only one warning remains, because the removed node is still among the peers.
      for (Node node : List.of(cluster.node(0), cluster.node(1))) {
        awaitWarning(node, "Only 2 of the 3 configured nodes");
        Deadline.await(() -> node.health().warnings().size() == 1);
      }
    }
  }

  private static void awaitWarning(Node node, String text) {
    Deadline.await(
        () -> text + " in " + node.health(),
        () -> node.health().warnings().stream().anyMatch(it -> it.message().startsWith(text)));
  }

  private ApplicationCluster start(int size) {
    ApplicationCluster cluster = new ApplicationCluster(home, size);
    cluster.startAll(cluster::builder);
    join(Ledger.put(cluster.node(0).database(), KEY, VALUE));
    return cluster;
  }

  @CanIgnoreReturnValue
  private String succeed(ApplicationCluster cluster, String... command) {
    Output output = cluster.run(command);
    printed.append(output);
    assertThat(output.code()).as("%s", output).isZero();
    return output.out();
  }

  private static HttpRequest.Builder request(ApplicationCluster cluster, String target) {
    return HttpRequest.newBuilder(URI.create("https://" + cluster.http(0) + target));
  }

  /// Sends a request as the operator, and returns the body of the response.
  @CanIgnoreReturnValue
  private static String send(ApplicationCluster cluster, HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return sendAs(cluster.operator, request);
  }

  @CanIgnoreReturnValue
  private static String sendAs(TlsFiles identity, HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return HttpClient.newBuilder()
        .sslContext(Credentials.of(identity).context())
        .build()
        .send(request.build(), BodyHandlers.ofString())
        .body();
  }

  private String logged() {
    synchronized (log) {
      return log.list.stream().map(ILoggingEvent::getFormattedMessage).collect(joining("\n"));
    }
  }
}
