// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv;

import static io.pawl.secrets.features.TestFeatures.KUBERNETES;
import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.TestFeatures.LOGIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.ValueApi;
import io.pawl.secrets.features.kv.state.ValueChange.Condition;
import io.pawl.secrets.features.kv.state.ValueChange.Put;
import io.pawl.secrets.features.kv.state.ValueHistory;
import io.pawl.secrets.features.kv.state.ValueName;
import io.pawl.secrets.features.kv.state.ValueTable;
import io.pawl.secrets.features.kv.state.ValueVersion;
import io.pawl.secrets.features.kv.state.Write;
import io.pawl.secrets.features.state.model.Tables;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.mount.MountTable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The values of a mount, through its life cycle on three members. */
final class KvMountTest {
  private final InMemoryApi api = new InMemoryApi(List.of(KV, LOGIN, KUBERNETES));
  private final Client operator = api.operator;

  @Test
  void a_new_mount_is_served_by_every_member_at_once() {
    operator.post("sys/mounts/team/kv", "type", "kv", "options", Map.of("version", 2)).expect(204);

    operator.race("PUT", "values/a?mount=team/kv", "x").forEach(reply -> reply.expect(204));
    operator.get("team/kv/data/a").expect(200, "\"value\":\"x\"", "\"version\":3");
    operator.get("values/a").expect(404);
    operator.get("sys/mounts").expect(200, "\"secret/\"", "\"team/kv/\"");
    operator
        .get("sys/internal/ui/mounts/team/kv/a")
        .expect(200, "\"path\":\"team/kv/\"", "\"version\":\"2\"");
  }

  @ParameterizedTest
  @CsvSource({
    "password, 5s, 0, 2764800",
    "password, 5s, 1h, 3600",
    "ttl, 5s, 1h, 5",
    "ttl, 7200, 1h, 7200",
    "lease, 1m, 1h, 60",
    "ttl, soon, 1h, 3600"
  })
  void the_lease_in_version_1_is_the_ttl_field_or_else_the_mounts_default(
      String field, String value, String mountDefault, long seconds) {
    operator
        .post("sys/mounts/old", "type", "kv", "config", Map.of("default_lease_ttl", mountDefault))
        .expect(204);
    operator.post("old/db", field, value).expect(204);

    assertThat(operator.get("old/db").field("lease_duration")).isEqualTo(seconds);
  }

  @Test
  void generic_is_the_former_name_of_kv() {
    operator.post("sys/mounts/old", "type", "generic").expect(204);

    operator.get("sys/mounts/old").expect(200, "\"type\":\"kv\"", "\"version\":\"1\"");
  }

  @Test
  void a_mount_at_the_same_path_starts_empty_and_the_old_data_is_swept() {
    List<ValueApi.Change> changes =
        IntStream.rangeClosed(0, MountChange.Sweep.MAX_KEYS)
            .mapToObj(i -> ValueApi.Change.put("v" + i, "x"))
            .toList();
    operator.post("transactions", "changes", changes).expect(200);

    operator.send("DELETE", "sys/mounts/secret", "").expect(204);
    operator.race("PUT", "values/v0", "x").forEach(reply -> reply.expect(404, "MOUNT_UNKNOWN"));
    operator.post("sys/mounts/secret", "type", "kv-v2").expect(204);
    operator.race("GET", "values/v0", "").forEach(reply -> reply.expect(404, "VALUE_UNKNOWN"));
    operator.get("changes?after=1").expect(410);
    operator.send("PUT", "values/v1", "new").expect(204);
    api.runJobs();

    operator.get("values/v1").expect(200, "new");
    for (State state : api.states()) {
      assertThat(ValueTable.listAll(state, Optional.empty(), 1000).items()).hasSize(1);
      assertThat(Tables.valueVersionsByKey(state).values()).containsExactly(1L);
      assertThat(MountChange.Sweep.next(state)).isEmpty();
    }
  }

  @Test
  void names_are_relative_to_the_mount_parameter_even_if_it_has_only_the_first_segments() {
    operator.post("sys/mounts/team/kv", "type", "kv-v2").expect(204);
    operator.send("PUT", "values/a?mount=team/kv", "x").expect(204);
    operator.send("PUT", "values/kv/b?mount=team", "y").expect(204);

    operator.get("values/b?mount=team/kv").expect(200, "y");
    operator.get("values?mount=team&prefix=kv/&limit=1").expect(200, "\"next\":\"kv/a\"");
    assertThat(operator.get("values?mount=team&prefix=kv/&after=kv/a").body())
        .contains("\"kv/b\"")
        .doesNotContain("\"kv/a\"");
    operator.send("DELETE", "values/kv/c?mount=team", "").expect(404, "team/kv/c does not exist");
    operator.get("values?mount=team").expect(404, "MOUNT_UNKNOWN");
    operator.get("values/b?mount=team/kv/a").expect(404, "MOUNT_UNKNOWN");
  }

  @Test
  void no_api_for_values_reaches_into_a_login_method() {
    operator.post("sys/auth/k8s", "type", "kubernetes").expect(204);

    for (String path : List.of("values/a", "values", "changes")) {
      operator.get(path + "?mount=auth/k8s").expect(404, "MOUNT_UNKNOWN");
    }
    operator.get("auth/k8s/data/a").expect(404, "no handler for route");
  }

  @Test
  void an_envelope_cannot_be_moved_to_another_mount() {
    operator.post("sys/mounts/team", "type", "kv").expect(204);
    operator.send("PUT", "values/a", "x").expect(204);
    api.advance(Duration.ofSeconds(1));
    State state = api.states().get(0);
    ValueName source = new ValueName("a");
    ValueVersion version =
        ValueTable.history(state, source).flatMap(ValueHistory::current).orElseThrow();
    ValueName target = new ValueName(MountTable.get(state, "team/").orElseThrow().id(), "a");
    Bytes envelope = ValueTable.envelope(state, source, version).orElseThrow();

    api.commit(List.of(new Write(1, List.of(new Put(target, Condition.NONE, "", envelope)))));

    assertThat(operator.get("values/a?mount=team").body()).contains("INTEGRITY");
  }

  @Test
  void configuring_a_mount_keeps_its_other_settings() {
    operator.post("sys/mounts/team", "type", "kv-v2", "local", true).expect(204);
    operator.post("team/config", "max_versions", 3).expect(204);

    operator.get("sys/mounts/team").expect(200, "\"local\":true");
  }
}
