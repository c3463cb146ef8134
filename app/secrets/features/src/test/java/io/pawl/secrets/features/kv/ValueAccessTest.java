// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv;

import static io.pawl.secrets.features.TestFeatures.KV;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.collect.Sets;
import io.pawl.secrets.features.kv.state.ValueChange.Put;
import io.pawl.secrets.server.audit.AuditRecord;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.PathPattern;
import io.pawl.secrets.server.state.policy.Rule;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Both APIs require the same capabilities for values, so neither can bypass the other. */
final class ValueAccessTest {
  private final InMemoryApi api = new InMemoryApi(List.of(KV));
  private final Client operator = api.operator;
  private final Client client =
      api.withToken(operator.post("auth/token/create", "policies", "test"));

  private void put(String... names) {
    Stream.of(names).forEach(name -> operator.send("PUT", "values/" + name, "x").expect(204));
  }

  /**
   * Each request succeeds with exactly its grants, and with no others if one of those is missing.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET    | secret/data/a          |                   | read secret/data/a
          GET    | values/a               |                   | read secret/data/a
          POST   | secret/data/a          | {"data": {}}      | update secret/data/a
          POST   | secret/data/new        | {"data": {}}      | create secret/data/new
          PUT    | values/a               | x                 | update secret/data/a
          PUT    | values/new             | x                 | create secret/data/new
          PATCH  | secret/data/a          | {"data": {}}      | patch secret/data/a
          DELETE | secret/data/a          |                   | delete secret/data/a
          DELETE | values/a               |                   | delete secret/data/a
          DELETE | secret/metadata/a      |                   | delete secret/metadata/a
          DELETE | values/a?history=true  |                   | delete secret/metadata/a
          GET    | secret/metadata/a      |                   | read secret/metadata/a
          GET    | values/a?history=true  |                   | read secret/metadata/a
          POST   | secret/metadata/a      | {}                | update secret/metadata/a
          POST   | secret/metadata/new    | {}                | create secret/metadata/new
          PATCH  | secret/metadata/a      | {}                | patch secret/metadata/a
          LIST   | secret/metadata        |                   | list secret/metadata/
          GET    | values                 |                   | list secret/metadata/
          POST   | secret/delete/a        | {"versions": [1]} | update secret/delete/a
          POST   | secret/undelete/a      | {"versions": [1]} | update secret/undelete/a
          POST   | secret/destroy/a       | {"versions": [1]} | update secret/destroy/a
          POST   | secret/config          | {}                | update secret/config
          POST   | values/a?undo=true     |                   | read secret/data/a, update secret/data/a, update secret/undelete/a
          POST   | transactions           | {"changes": [{"put": "new", "text": ""}, {"delete": "a"}]} | create secret/data/new, delete secret/data/a
          GET    | old/a                  |                   | read old/a
          GET    | values/a?mount=old     |                   | read old/a
          POST   | old/a                  | {"k": 1}          | update old/a
          POST   | old/new                | {"k": 1}          | create old/new
          DELETE | values/a?mount=old     |                   | delete old/a
          LIST   | old                    |                   | list old/
          """)
  void a_request_needs_exactly_these_grants(
      String method, String path, @Nullable String body, String grants) {
    operator.post("sys/mounts/old", "type", "kv").expect(204);
    put("a", "a", "a?mount=old");
    List<Rule> needed =
        Splitter.on(", ")
            .splitToStream(grants)
            .map(Splitter.on(' ')::splitToList)
            .map(
                grant -> Rule.of(grant.get(1), Capability.valueOf(Ascii.toUpperCase(grant.get(0)))))
            .toList();
    Set<Capability> all = EnumSet.complementOf(EnumSet.of(Capability.DENY));

    for (Rule missing : needed) {
      api.putPolicy(
          "test",
          new Rule(new PathPattern("*"), all),
          new Rule(missing.pattern(), Sets.difference(all, missing.capabilities())));
      client.send(method, path, Strings.nullToEmpty(body)).expect(403);
    }

    api.putPolicy("test", needed.toArray(Rule[]::new));
    assertThat(client.send(method, path, Strings.nullToEmpty(body)).status()).isIn(200, 204);
  }

  @Test
  void only_one_of_several_concurrent_writes_can_create_a_value() {
    api.putPolicy("test", Rule.of("secret/data/*", Capability.CREATE));

    assertThat(client.race("PUT", "values/a", "x"))
        .map(Reply::status)
        .containsExactlyInAnyOrder(204, 403, 403);
    operator.send("DELETE", "values/a", "").expect(204);
    client.send("PUT", "values/a", "x").expect(403);
  }

  @Test
  void a_conflict_names_the_current_etag_only_to_a_reader() {
    put("a");
    api.putPolicy("test", Rule.of("secret/data/*", Capability.UPDATE));

    operator.withHeader("If-Match", "\"99\"").send("PUT", "values/a", "x").expect(412, "has ETag");
    assertThat(
            client.withHeader("If-Match", "\"99\"").send("PUT", "values/a", "x").expect(412).body())
        .doesNotContain("ETag");
  }

  @Test
  void a_listing_does_not_depend_on_the_values_that_it_hides() {
    api.putPolicy(
        "test",
        Rule.of("secret/*", Capability.READ, Capability.LIST),
        Rule.of("secret/data/app/denied*", Capability.DENY),
        Rule.of("secret/metadata/app/unlisted/", Capability.DENY));
    put("app/a", "app/sub/b");
    List<String> queries =
        List.of(
            "prefix=app/&limit=1",
            "prefix=app/&limit=1&after=app/a",
            "prefix=app/&limit=2",
            "prefix=app/d",
            "prefix=app/u",
            "prefix=app/&search=d",
            "");
    List<Reply> before = queries.stream().map(query -> client.get("values?" + query)).toList();

    put("app/denied", "app/denied/x", "app/unlisted/x", "app/unlisted/deeper/x");

    assertThat(queries).map(query -> client.get("values?" + query)).isEqualTo(before);
    before.get(1).expect(200, "app/sub/b");
  }

  @Test
  void a_prefix_that_ends_in_an_unlisted_directory_shows_only_the_entry_that_it_names() {
    api.putPolicy(
        "test",
        Rule.of("secret/data/tenants/*", Capability.READ),
        Rule.of("secret/metadata/tenants/+/*", Capability.LIST),
        Rule.of("secret/metadata/tenants/", Capability.DENY));
    put("tenants/key", "tenants/key/db", "tenants/key-acme/db", "tenants/key2");

    client.get("values?prefix=tenants/k").expect(200, "[]");
    client.get("values?prefix=tenants/k&search=db").expect(200, "[]");
    assertThat((List<?>) client.get("values?prefix=tenants/key").field("values"))
        .map(value -> String.valueOf(((Map<?, ?>) value).get("name")))
        .containsExactly("tenants/key", "tenants/key/db");
  }

  @Test
  void the_refusal_of_a_patch_does_not_depend_on_the_length_of_the_secret() {
    api.putPolicy("test", Rule.of("secret/data/*", Capability.PATCH));
    Client replaying = client.withHeader("Idempotency-Key", "1-0123456789");
    Client premature = client.withHeader("Idempotency-Key", "999999-0123456789");
    String almostTooLarge = patchOfLength(Put.MAX_LENGTH - 100);
    List<List<Object>> observations = new ArrayList<>();

    for (int length : List.of(1, 200)) {
      String path = "secret/data/" + length;
      operator.post(path, "data", Map.of("password", "x".repeat(length))).expect(200);
      replaying.send("PATCH", path, patchOfLength(0)).expect(200);
      observations.add(
          List.of(
              client.send("PATCH", path, patchOfLength(Put.MAX_LENGTH)).expect(413),
              // Neither of these can take effect, so the limit could be probed without a trace.
              replaying.send("PATCH", path, almostTooLarge).status(),
              premature.send("PATCH", path, almostTooLarge).status()));
    }

    assertThat(observations.get(1)).isEqualTo(observations.get(0));
  }

  private static String patchOfLength(int length) {
    return "{\"data\": {\"padding\": \"%s\"}}".formatted("x".repeat(length));
  }

  @Test
  void a_search_matches_the_rest_of_a_name_in_either_case_and_is_paginated() {
    put("db/a", "db/b/DB", "db/c", "db/d-db", "other/db");

    Reply first = operator.get("values?prefix=db/&search=Db&limit=1");
    Reply second = operator.get("values?prefix=db/&search=Db&after=" + first.text("next"));

    assertThat(first.text("next")).isEqualTo("db/b/DB");
    assertThat((List<?>) second.field("values")).singleElement().asString().contains("db/d-db");
  }

  @Test
  void the_documented_rules_hide_a_subtree_from_both_apis() {
    api.putPolicy(
        "test",
        Rule.of("secret/*", Capability.READ, Capability.LIST),
        Rule.of("secret/data/app/private/*", Capability.DENY),
        Rule.of("secret/metadata/app/private/*", Capability.DENY));
    put("app/private/a", "app/private/sub/b");

    client.get("values").expect(200, "[]");
    client.get("values?prefix=app/private/").expect(403);
    client.send("LIST", "secret/metadata/app/private", "").expect(403);
    client.send("LIST", "secret/metadata/app/private/sub", "").expect(403);
  }

  @Test
  void an_idempotency_key_and_an_audit_record_are_scoped_by_the_mount() {
    operator.post("sys/mounts/team", "type", "kv-v2").expect(204);
    Client retrying = operator.withHeader("Idempotency-Key", "1-0123456789");

    retrying.send("PUT", "values/a", "x").expect(204);
    retrying.send("PUT", "values/a?mount=team", "y").expect(204);

    operator.get("values/a?mount=team").expect(200, "y");
    assertThat(api.auditLog()).flatMap(AuditRecord::resources).contains("secret/a", "team/a");
  }
}
