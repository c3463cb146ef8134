// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.ClusterVersion;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class KeyChangesTest {
  @Test
  void a_rekey_begins_once_the_members_are_ready() {
    AtomicBoolean isReady = new AtomicBoolean();
    ScriptedMember.Script refusesOnce =
        request -> {
          if (isReady.getAndSet(true)) {
            ScriptedMember.json(
                request, 200, "{\"since\": 1, \"stage\": \"done\", \"remaining\": 0}");
          } else {
            ScriptedMember.problem(request, 409, ClusterError.MEMBERS_NOT_READY);
          }
        };
    try (ScriptedMember member = ScriptedMember.start(refusesOnce);
        OperatorClient operator = new OperatorClient(Connection.onLoopback(member.address()))) {
      member.status = "{\"cluster_version\": %s}".formatted(ClusterVersion.SUPPORTED);

      operator.keyChanges().rekey(progress -> {});

      assertThat(member.requests()).hasSize(2);
    }
  }

  @Test
  void a_rekey_that_fails_after_it_has_begun_says_that_it_is_unfinished() {
    ScriptedMember.Script failsAtTheFirstStep =
        request -> {
          if (request.getRequestURI().getQuery() == null) {
            ScriptedMember.json(
                request, 200, "{\"since\": 1, \"stage\": \"rotating\", \"remaining\": 2}");
          } else {
            ScriptedMember.problem(request, 500, StoreError.DIRECTORY_UNWRITABLE);
          }
        };
    try (ScriptedMember member = ScriptedMember.start(failsAtTheFirstStep);
        OperatorClient operator = new OperatorClient(Connection.onLoopback(member.address()))) {
      member.status = "{\"cluster_version\": %s}".formatted(ClusterVersion.SUPPORTED);

      assertThatThrownBy(() -> operator.keyChanges().rekey(progress -> {}))
          .hasMessageStartingWith("DIRECTORY_UNWRITABLE")
          .hasMessageEndingWith("Run it again to finish it.");
    }
  }

  /// That release would rewrap the keys and report success, but keep them.
  @Test
  void a_member_of_pawl_6_is_not_asked_for_its_own_replacement_of_the_kek() {
    ScriptedMember.Script pawl6 =
        request -> {
          if (request.getRequestURI().getPath().equals("/v1/keys/rewrap")) {
            ScriptedMember.json(request, 200, "{\"revision\": 1, \"keys\": 2}");
          } else {
            ScriptedMember.problem(request, 400, RequestError.REQUEST_MALFORMED);
          }
        };
    try (ScriptedMember member = ScriptedMember.start(pawl6);
        OperatorClient operator = new OperatorClient(Connection.onLoopback(member.address()))) {
      member.status = "{\"cluster_version\": %s}".formatted(ClusterVersion.SUPPORTED);

      assertThatThrownBy(() -> operator.keyChanges().replaceKek(progress -> {}))
          .hasMessageStartingWith("REQUEST_MALFORMED");
    }
  }

  /// An earlier release takes other steps, so this one cannot say what has been erased.
  @Test
  void no_erasure_is_requested_from_a_cluster_of_an_earlier_release() {
    try (ScriptedMember member =
            ScriptedMember.start(request -> ScriptedMember.json(request, 200, "{}"));
        OperatorClient operator = new OperatorClient(Connection.onLoopback(member.address()))) {
      member.status = "{\"cluster_version\": 6}";

      assertThatThrownBy(() -> operator.keyChanges().replaceKek(progress -> {}))
          .hasMessageStartingWith("CLUSTER_TOO_OLD");
      assertThatThrownBy(() -> operator.keyChanges().retire(List.of(new DekId(7))))
          .hasMessageStartingWith("CLUSTER_TOO_OLD");
      assertThatThrownBy(() -> operator.keyChanges().rekey(progress -> {}))
          .hasMessageStartingWith("CLUSTER_TOO_OLD");
      assertThat(member.requests()).isEmpty();
    }
  }
}
