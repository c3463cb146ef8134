// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv;

import static io.pawl.secrets.features.TestFeatures.KV;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.json.Json;
import io.pawl.secrets.api.ValueApi;
import io.pawl.secrets.features.kv.state.ValueMetadata;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Metadata, configuration and version 1 of the KV engine, through both APIs. */
final class KvApiTest {
  private static final String METADATA = "secret/metadata/a";

  private final InMemoryApi api = new InMemoryApi(List.of(KV));
  private final Client operator = api.operator;

  private void put(int times) {
    IntStream.range(0, times).forEach(i -> operator.send("PUT", "values/a", "x").expect(204));
  }

  @Test
  void metadata_can_be_written_before_the_first_version() {
    operator.post(METADATA, "custom_metadata", Map.of("owner", "ci")).expect(204);

    operator.get(METADATA).expect(200, "\"current_version\":0");
    operator.send("LIST", "secret/metadata", "").expect(200, "[\"a\"]");
    operator.get("secret/data/a").expect(404);
    operator.get("values").expect(200, "[]");
    operator
        .post("secret/data/a", "data", Map.of(), "options", Map.of("cas", "0"))
        .expect(200, "\"owner\":\"ci\"");
    operator.get("secret/data/a").expect(200, "\"owner\":\"ci\"");
  }

  @Test
  void a_write_keeps_the_other_fields_and_a_patch_keeps_the_other_keys() {
    operator.send("PATCH", METADATA, "{}").expect(404);
    operator.post(METADATA, "custom_metadata", Map.of("a", "1", "b", "2")).expect(204);

    operator.post(METADATA, "delete_version_after", "90m").expect(204);
    operator.send("PATCH", METADATA, "{\"custom_metadata\": {\"a\": null, \"c\": 3}}").expect(204);
    operator.get(METADATA).expect(200, "{\"b\":\"2\",\"c\":\"3\"}", "1h30m0s");

    operator.post(METADATA, "custom_metadata", Map.of("d", "4")).expect(204);
    operator.get(METADATA).expect(200, "{\"d\":\"4\"}");
  }

  @Test
  void metadata_is_limited_even_if_it_grows_by_patches() {
    String half = "x".repeat(ValueMetadata.MAX_CUSTOM_BYTES / 2);
    operator.post(METADATA, "custom_metadata", Map.of("a", half)).expect(204);

    operator
        .send("PATCH", METADATA, Json.write(Map.of("custom_metadata", Map.of("b", half))))
        .expect(400, "8192 bytes");
    operator.post(METADATA, "max_versions", 101).expect(400, "max_versions");
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 3", "2, 0, 11", "0, 2, 11", "3, 2, 10", "2, 11, 2"})
  void the_larger_limit_on_versions_applies(String ofMount, String ofValue, String oldest) {
    put(11);
    operator.post("secret/config", "max_versions", ofMount).expect(204);
    operator.post(METADATA, "max_versions", ofValue).expect(204);
    put(1);

    assertThat(operator.get(METADATA).text("data.oldest_version")).isEqualTo(oldest);
  }

  @ParameterizedTest
  @ValueSource(strings = {METADATA, "secret/config"})
  void cas_required_applies_to_every_way_of_storing_a_version(String settings) {
    put(2);
    operator.post(settings, "cas_required", "true").expect(204);

    operator
        .post("secret/data/a", "data", Map.of())
        .expect(400, "check-and-set parameter required");
    operator.send("PATCH", "secret/data/a", "{\"data\": {}}").expect(400, "parameter required");
    operator.send("PUT", "values/a", "x").expect(428);
    operator.post("values/a?undo=true").expect(428);
    operator.post("transactions", "changes", List.of(ValueApi.Change.put("a", "x"))).expect(428);

    operator.post("secret/data/a", "data", Map.of(), "options", Map.of("cas", 2)).expect(200);
  }

  @Test
  void a_version_counts_as_deleted_once_its_time_has_passed() {
    operator.post("secret/config", "delete_version_after", "10s").expect(204);
    operator.post(METADATA, "delete_version_after", "1h").expect(204);
    put(1);
    assertThat(operator.get("secret/data/a").expect(200).text("data.metadata.deletion_time"))
        .isNotEmpty();

    api.advance(Duration.ofSeconds(10));

    operator.get("secret/data/a").expect(404, "deletion_time");
    operator.get("values/a").expect(404);
    operator.get("values/a?version=1").expect(404);
    operator.get("values").expect(200, "[]");
    operator.post("secret/undelete/a", "versions", "1").expect(204);
    operator.get("values/a").expect(200);
  }

  @Test
  void version_1_keeps_no_history_until_it_is_upgraded() {
    operator.post("sys/mounts/old", "type", "kv").expect(204);
    operator.post("old/dir/a", "k", "first").expect(204);
    operator.post("old/dir/a", "k", "second").expect(204);
    operator.post("old/b", "k", "deleted").expect(204);
    operator.send("DELETE", "values/b?mount=old", "").expect(204);

    assertThat(operator.get("old/dir/a").field("data")).isEqualTo(Map.of("k", "second"));
    operator.get("values/dir/a?mount=old&version=1").expect(404);
    operator.send("LIST", "old", "").expect(200, "[\"dir/\"]");

    operator.post("sys/mounts/old/tune", "options", Map.of("version", "2")).expect(204);
    operator.get("old/data/dir/a").expect(200, "second");
    operator.post("sys/mounts/old/tune", "options", Map.of("version", "1")).expect(400);
  }

  @Test
  void reading_a_directory_as_a_secret_finds_nothing() {
    put(1);

    operator.get("secret/data/a/").expect(404, "{\"errors\":[]}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a/", "a//b", "/a", "a%2F%2Fb"})
  void a_name_with_an_empty_segment_cannot_be_written(String name) {
    operator.post("secret/data/" + name, "data", Map.of()).expect(400);
    operator.send("PUT", "values/" + name, "x").expect(400);
  }

  @ParameterizedTest
  @CsvSource({
    "0s0ns, 0s",
    "90s500000000ns, 1m30.5s",
    "2000000000ns, 2s",
    "1500us, 0.002s",
    "1µs, 0.001s"
  })
  void a_duration_is_rounded_up_to_milliseconds(String sent, String stored) {
    operator.post("secret/metadata/a", "delete_version_after", sent).expect(204);

    assertThat(operator.get("secret/metadata/a").text("data.delete_version_after"))
        .isEqualTo(stored);
  }
}
