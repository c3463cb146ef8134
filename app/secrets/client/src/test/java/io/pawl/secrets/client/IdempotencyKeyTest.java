// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.pawl.domain.fault.LogError;
import io.pawl.operator.ScriptedMember;
import io.pawl.secrets.client.WriteResult.Written;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;

class IdempotencyKeyTest {
  private static final String PATH = "secret/app/db/password";

  @Test
  void a_lost_response_is_retried_on_another_member_with_the_same_idempotency_key() {
    Queue<String> keys = new ConcurrentLinkedQueue<>();
    try (ScriptedMember killed =
            ScriptedMember.start(
                request -> {
                  keys.add(idempotencyKey(request));
                  ScriptedMember.disconnect(request);
                });
        ScriptedMember other =
            ScriptedMember.start(
                request -> {
                  keys.add(idempotencyKey(request));
                  ScriptedMember.committed(request, 1);
                });
        PawlClient pawl = PawlClient.connect(killed.address() + "," + other.address())) {
      assertThat(pawl.put(PATH, "a")).isEqualTo(new Written(18, 1));
      assertThat(keys).hasSize(2).containsOnly(keys.element());
      assertThat(keys.element()).matches("17-[\\w-]{8,64}");
      assertThat(pawl.put(PATH, "b")).isEqualTo(new Written(18, 1));
      assertThat(killed.requests()).hasSize(1);
      assertThat(Set.copyOf(keys)).hasSize(2);
    }
  }

  @Test
  void an_idempotency_key_never_has_the_revision_of_a_lagging_member() {
    Queue<String> keys = new ConcurrentLinkedQueue<>();
    try (ScriptedMember member =
            ScriptedMember.start(
                request -> {
                  keys.add(idempotencyKey(request));
                  ScriptedMember.committed(request, 1);
                });
        PawlClient pawl = PawlClient.connect(member.address())) {
      member.applied = 3;

      pawl.put(PATH, "a");
      pawl.put(PATH, "b");

      assertThat(keys).hasSize(2).allMatch(key -> key.startsWith(ScriptedMember.REVISION + "-"));
    }
  }

  @Test
  void an_idempotency_key_never_has_the_revision_of_another_cluster() {
    Queue<String> keys = new ConcurrentLinkedQueue<>();
    try (ScriptedMember own =
            ScriptedMember.start(
                request -> {
                  keys.add(idempotencyKey(request));
                  request.getResponseHeaders().set(ScriptedMember.CLUSTER_HEADER, "own");
                  if (keys.size() == 1) {
                    ScriptedMember.problem(request, 503, LogError.NO_LEADER);
                  } else {
                    ScriptedMember.committed(request, 1);
                  }
                });
        ScriptedMember foreign =
            ScriptedMember.start(
                request -> {
                  request.getResponseHeaders().set(ScriptedMember.CLUSTER_HEADER, "foreign");
                  ScriptedMember.problem(request, 503, LogError.NO_LEADER);
                });
        PawlClient pawl = PawlClient.connect(own.address() + "," + foreign.address())) {
      foreign.applied = 1000;

      pawl.put(PATH, "a");
      pawl.put(PATH, "b");

      assertThat(keys).hasSize(3).allMatch(key -> key.startsWith(ScriptedMember.REVISION + "-"));
    }
  }

  private static String idempotencyKey(HttpExchange request) {
    return request.getRequestHeaders().getFirst("Idempotency-Key");
  }
}
