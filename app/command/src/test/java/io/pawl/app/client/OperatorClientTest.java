// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Iterators;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.key.Purpose;
import java.io.IOException;
import java.net.SocketException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLHandshakeException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OperatorClientTest {
  private static final Duration LONG_TIMEOUT = Duration.ofMinutes(2);

  private static final String DOWN =
      """
      {"name": "n2", "id": "n2-00000000", "address": "a:2", "listen": "b:2", "state": "down"}\
      """;

  private static final String ELECTING = survey(up("n1", "leader", ""), up("n2", "follower", "n1"));
  private static final String ELECTED =
      survey(up("n1", "leader", "n1"), up("n2", "follower", "n1"));

  @Test
  void a_survey_waits_for_an_election_to_end() {
    assertThat(afterElection(LONG_TIMEOUT, ELECTING, ELECTING, ELECTED).leader()).contains("n1");
  }

  @Test
  void a_survey_reports_an_election_that_outlasts_the_timeout() {
    assertThat(afterElection(Duration.ofSeconds(3), ELECTING).isElecting()).isTrue();
  }

  @Test
  void a_survey_does_not_wait_for_members_that_cannot_vote() {
    String candidate = up("n1", "candidate", "");

    assertThat(afterElection(LONG_TIMEOUT, survey(candidate, DOWN), ELECTED).leader()).isEmpty();
    assertThat(
            afterElection(LONG_TIMEOUT, survey(candidate, up("n2", "copied", "")), ELECTED)
                .leader())
        .isEmpty();
  }

  @Test
  void a_backup_has_no_name_until_it_is_complete_and_a_failed_one_leaves_no_file(
      @TempDir Path directory) {
    Path backup = directory.resolve("backup");
    List<Boolean> existed = new CopyOnWriteArrayList<>();
    ScriptedMember.Script failsHalfway =
        request -> {
          String target = request.getRequestURI().toString();
          if (target.equals("/v1/backup")) {
            ScriptedMember.json(request, 200, "{\"id\": \"a\", \"length\": 8}");
          } else if (target.endsWith("from=0")) {
            ScriptedMember.json(request, 200, "half");
          } else {
            existed.add(Files.exists(backup));
            ScriptedMember.problem(request, 403, RequestError.NOT_PERMITTED);
          }
        };
    try (ScriptedMember member = ScriptedMember.start(failsHalfway);
        OperatorClient operator = new OperatorClient(Connection.onLoopback(member.address()))) {
      assertThatThrownBy(() -> operator.backup(backup, (bytes, total) -> {}))
          .hasMessageContaining("NOT_PERMITTED");
    }

    assertThat(existed).containsExactly(false);
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void a_server_that_does_not_identify_itself_as_a_node_gets_no_change(@TempDir Path directory) {
    try (ScriptedMember server =
            ScriptedMember.start(request -> ScriptedMember.json(request, 200, ELECTED));
        OperatorClient operator = new OperatorClient(Connection.onLoopback(server.address()))) {
      server.identifiesItself = false;
      List<ThrowingCallable> requests =
          List.of(
              operator::survey,
              operator::recoveryTarget,
              operator::compact,
              () -> operator.rotateKey(Purpose.STORAGE),
              () -> operator.keyChanges().rekey(progress -> {}),
              () -> operator.removeMember("n1"),
              () -> operator.backup(directory.resolve("backup"), (bytes, total) -> {}));

      for (ThrowingCallable request : requests) {
        assertThatThrownBy(request)
            .hasMessageContainingAll("WRONG_DATABASE_KIND", "at which a node serves requests");
      }
      assertThat(server.requests()).allMatch(request -> request.startsWith("GET "));
    }
  }

  @Test
  void a_connection_reset_during_the_handshake_is_retryable() {
    IOException reset = new SSLHandshakeException("Remote host terminated the handshake");
    reset.initCause(new SocketException("Connection reset"));

    assertThat(Failures.isPermanent(Failures.of(URI.create("https://127.0.0.1:1"), reset, true)))
        .isFalse();
  }

  /// Surveys a member that cycles through the given responses.
  private static MemberApi.MemberList afterElection(Duration timeout, String... surveys) {
    Iterator<String> responses = Iterators.cycle(surveys);
    try (ScriptedMember member =
            ScriptedMember.start(request -> ScriptedMember.json(request, 200, responses.next()));
        OperatorClient operator =
            new OperatorClient(Connection.onLoopback(member.address()).withTimeout(timeout))) {
      return operator.survey().sides().get(0).list();
    }
  }

  private static String survey(String... members) {
    return "{\"members\": [%s]}".formatted(String.join(", ", members));
  }

  private static String up(String name, String role, String leader) {
    return """
    {"name": "%1$s", "id": "%1$s-00000000", "address": "a:1", "listen": "b:1", "state": "up",
     "role": "%2$s", "leader": "%3$s", "term": 2, "applied": 7, "committed": 7, "revision": 3,
     "last": {"term": 2, "index": 8}, "engine": "mvstore", "version": "1.1.0",
     "supported_version": 2, "cluster_version": 2, "kek": {"kind": "file", "ids": []},
     "cluster": "1f1618dd7b144722bc4ddcc4ca21d36d", "disk": {"free": 1, "reserve": 0}}\
    """
        .formatted(name, role, leader);
  }
}
