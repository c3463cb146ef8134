// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.ByteStreams;
import io.pawl.domain.fault.RequestError;
import io.pawl.operator.ScriptedMember;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterAdminTest {
  private static final Duration LONG_TIMEOUT = Duration.ofMinutes(2);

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

  /** These statuses lack fields that later releases require, as those of old members do. */
  @ParameterizedTest
  @ValueSource(strings = {"{}", "{\"cluster_version\": 5}"})
  void a_restore_does_not_begin_below_cluster_version_6(String status, @TempDir Path directory)
      throws IOException {
    Path backup = Files.createFile(directory.resolve("backup"));
    Path undo = directory.resolve("undo");
    try (ScriptedMember member = memberWithStatus(status);
        PawlClient pawl = PawlClient.connect(member.address())) {
      assertThatThrownBy(
              () -> pawl.cluster().restore(backup, undo, Set.of(), (step, bytes, total) -> {}))
          .hasMessageStartingWith("CLUSTER_TOO_OLD")
          .hasMessageContaining("run `pawl upgrade`");
      assertThat(member.requests()).isEmpty();
    }
  }

  private static ScriptedMember memberWithStatus(String status) {
    ScriptedMember member =
        ScriptedMember.start(
            request -> ScriptedMember.problem(request, 403, RequestError.NOT_PERMITTED));
    member.status = status;
    return member;
  }
}
