// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Iterators;
import com.google.common.io.ByteStreams;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.domain.fault.RequestError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterAdminTest {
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

  /** {@code kubectl port-forward} closes a connection if the pod is not listening yet. */
  @Test
  void init_retries_if_a_proxy_closes_the_connection_during_the_handshake() throws Exception {
    try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        PawlClient pawl =
            PawlClient.connect(
                ClientSettings.of(
                        "https://127.0.0.1:" + proxy.getLocalPort(), SSLContext.getDefault())
                    .withTimeout(LONG_TIMEOUT))) {
      proxy.setSoTimeout((int) LONG_TIMEOUT.toMillis());
      FutureTask<?> init = new FutureTask<>(() -> pawl.cluster().init());
      new Thread(init).start();
      try {
        for (int attempt = 0; attempt < 3; attempt++) {
          try (Socket connection = proxy.accept()) {
            connection.shutdownOutput();
            ByteStreams.exhaust(connection.getInputStream());
          }
        }
        assertThat(init.isDone()).isFalse();
      } finally {
        init.cancel(/* mayInterruptIfRunning= */ true);
      }
    }
  }

  @Test
  void init_warns_against_a_second_cluster_if_its_response_is_lost() {
    try (ScriptedMember node = ScriptedMember.start(ScriptedMember::disconnect);
        PawlClient pawl = PawlClient.connect(node.address())) {
      assertThatThrownBy(pawl.cluster()::init)
          .hasMessageStartingWith("OUTCOME_UNKNOWN")
          .hasMessageContaining("Never retry on another")
          .hasMessageNotContaining("idempotency");
    }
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
        PawlClient pawl = PawlClient.connect(member.address())) {
      assertThatThrownBy(() -> pawl.cluster().backup(backup)).hasMessageContaining("NOT_PERMITTED");
    }

    assertThat(existed).containsExactly(false);
    assertThat(directory).isEmptyDirectory();
  }

  /** These statuses lack fields that later releases require, as that of Pawl 2.0 does. */
  @ParameterizedTest
  @ValueSource(strings = {"{}", "{\"supported_version\": 3}", "{\"supported_version\": 4}"})
  void a_restore_does_not_begin_on_a_release_before_4_0(String status, @TempDir Path directory)
      throws IOException {
    Path backup = Files.createFile(directory.resolve("backup"));
    Path undo = directory.resolve("undo");
    try (ScriptedMember member = memberWithStatus(status);
        PawlClient pawl = PawlClient.connect(member.address())) {
      assertThatThrownBy(
              () -> pawl.cluster().restore(backup, undo, Set.of(), (step, bytes, total) -> {}))
          .hasMessageStartingWith("UPGRADE_REQUIRED")
          .hasMessageContaining("Upgrade the cluster to Pawl 4.0 first");
      assertThat(member.requests()).isEmpty();
    }
  }

  @Test
  void a_restore_is_safe_on_4_0() {
    try (ScriptedMember member = memberWithStatus("{\"supported_version\": 5}");
        PawlClient pawl = PawlClient.connect(member.address())) {
      assertThatCode(pawl.cluster()::requireSafeRestore).doesNotThrowAnyException();
    }
  }

  private static ScriptedMember memberWithStatus(String status) {
    ScriptedMember member =
        ScriptedMember.start(
            request -> ScriptedMember.problem(request, 403, RequestError.NOT_PERMITTED));
    member.status = status;
    return member;
  }

  /** Surveys a member that cycles through the given responses. */
  private static MemberApi.MemberList afterElection(Duration timeout, String... surveys) {
    Iterator<String> responses = Iterators.cycle(surveys);
    try (ScriptedMember member =
            ScriptedMember.start(request -> ScriptedMember.json(request, 200, responses.next()));
        PawlClient pawl =
            PawlClient.connect(ClientSettings.of(member.address()).withTimeout(timeout))) {
      return pawl.cluster().membersAfterElection();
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
