// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import io.pawl.operator.ScriptedMember;
import io.pawl.secrets.api.error.KvError;
import io.pawl.secrets.client.PawlClient.Event;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WatchTest {
  private static final String FIRST =
      """
      {"revision": 18, "name": "a", "version": 1, "change": "stored"}
      """;
  private static final String SECOND =
      """
      {"revision": 18, "name": "b", "version": 2, "change": "deleted"}
      {"revision": 40}
      """;
  private static final String THIRD =
      """
      {"revision": 41, "name": "a", "version": 1, "change": "deleted"}
      """;

  /** The first member dies between two events of the same transaction. */
  @Test
  void a_watch_resumes_on_another_member_without_gaps_or_duplicates() {
    try (ScriptedMember killed = ScriptedMember.start(request -> stream(request, FIRST));
        ScriptedMember other =
            ScriptedMember.start(request -> stream(request, FIRST + SECOND + THIRD));
        PawlClient pawl = PawlClient.connect(killed.address() + "," + other.address());
        Stream<Event> changes = pawl.watch("secret/app/")) {
      assertThat(changes.limit(3))
          .containsExactly(
              new Event(18, "secret/a", 1, false),
              new Event(18, "secret/b", 2, true),
              new Event(41, "secret/a", 1, true));
      assertThat(killed.requests())
          .containsOnly("GET /v1/changes?mount=secret%2F&prefix=app%2F&after=17 ");
      assertThat(other.requests())
          .containsExactly("GET /v1/changes?mount=secret%2F&prefix=app%2F&after=17 ");
    }
  }

  /** The response is complete long before the client has consumed its lines. */
  @Test
  void a_watch_reads_a_response_to_its_end_before_it_reconnects() {
    String events =
        IntStream.range(18, 1018).mapToObj(i -> FIRST.replace("18", "" + i)).collect(joining());
    try (ScriptedMember member = ScriptedMember.start(request -> stream(request, events));
        PawlClient pawl = PawlClient.connect(member.address());
        Stream<Event> changes = pawl.watch("secret/app/", 17)) {
      assertThat(changes.limit(1000)).hasSize(1000);
      assertThat(member.requests()).hasSize(1);
    }
  }

  @Test
  void a_watch_ignores_events_before_the_revision_that_it_has_reached() {
    try (ScriptedMember member =
            ScriptedMember.start(request -> stream(request, FIRST + SECOND + FIRST + THIRD));
        PawlClient pawl = PawlClient.connect(member.address());
        Stream<Event> changes = pawl.watch("secret/app/")) {
      assertThat(changes.limit(3).map(Event::revision)).containsExactly(18L, 18L, 41L);
    }
  }

  /** The second member's address has since been reused by a different cluster. */
  @Test
  void a_watch_discovers_the_other_members() {
    try (ScriptedMember third = ScriptedMember.start(request -> stream(request, SECOND));
        ScriptedMember second =
            ScriptedMember.start(
                request -> {
                  request.getResponseHeaders().set(ScriptedMember.CLUSTER_HEADER, "other");
                  stream(request, THIRD);
                });
        ScriptedMember first =
            ScriptedMember.start(
                request -> {
                  String all = "cluster %s,%s".formatted(second.address(), third.address());
                  request.getResponseHeaders().set(ScriptedMember.CLUSTER_HEADER, all);
                  stream(request, FIRST);
                });
        PawlClient pawl = PawlClient.connect(first.address());
        Stream<Event> changes = pawl.watch("secret/", 17)) {
      assertThat(changes.limit(2))
          .containsExactly(new Event(18, "secret/a", 1, false), new Event(18, "secret/b", 2, true));
    }
  }

  private static void stream(HttpExchange request, String lines) throws IOException {
    request.sendResponseHeaders(200, 0);
    request.getResponseBody().write(lines.getBytes(StandardCharsets.UTF_8));
    request.getResponseBody().close();
  }

  @Test
  void a_watch_ends_when_its_client_is_closed() {
    try (ScriptedMember member =
        ScriptedMember.start(
            request -> {
              request.sendResponseHeaders(200, 0);
              request.getResponseBody().write(FIRST.getBytes(StandardCharsets.UTF_8));
              request.getResponseBody().flush();
            })) {
      PawlClient pawl = PawlClient.connect(member.address());
      assertThat(pawl.watch("secret/").peek(first -> pawl.close())).hasSize(1);
    }
  }

  @Test
  void a_watch_fails_if_its_start_revision_is_no_longer_retained() {
    try (ScriptedMember member =
            ScriptedMember.start(
                request -> ScriptedMember.problem(request, 410, KvError.CHANGES_FORGOTTEN));
        PawlClient pawl = PawlClient.connect(member.address());
        Stream<Event> changes = pawl.watch("secret/", 1)) {
      assertThatThrownBy(changes::toList).hasMessageContaining(KvError.CHANGES_FORGOTTEN.name());
    }
  }
}
