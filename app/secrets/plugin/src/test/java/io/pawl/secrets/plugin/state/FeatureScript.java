// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.state;

import static io.pawl.secrets.features.TestFeatures.APPROLE;
import static io.pawl.secrets.features.TestFeatures.CATALOG;
import static io.pawl.secrets.features.TestFeatures.GROUPS;
import static io.pawl.secrets.features.TestFeatures.JWT;
import static io.pawl.secrets.features.TestFeatures.KUBERNETES;
import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.TestFeatures.LOGIN;
import static io.pawl.secrets.features.TestFeatures.TRANSIT;
import static io.pawl.secrets.features.kv.ValueFixtures.write;

import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Noop;
import io.pawl.domain.machine.StatePage;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.features.SynchronousProviders;
import io.pawl.secrets.features.jwt.io.TestIssuer;
import io.pawl.secrets.features.jwt.state.JwtConfig;
import io.pawl.secrets.features.jwt.state.SigningKeys;
import io.pawl.secrets.features.kv.state.ValueChange;
import io.pawl.secrets.features.kv.state.ValueName;
import io.pawl.secrets.features.login.state.Endpoint;
import io.pawl.secrets.features.login.state.LoginChange;
import io.pawl.secrets.features.oidc.state.OidcConfig;
import io.pawl.secrets.features.state.SignOnFixtures;
import io.pawl.secrets.features.state.model.SystemUnderTest;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.state.Annotations;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Person;
import io.pawl.secrets.server.state.policy.Rule;
import io.pawl.secrets.server.state.restore.RestoreChange;
import io.pawl.secrets.server.state.restore.RestoreChange.Action;
import io.pawl.secrets.server.state.restore.RestoreTable;
import io.pawl.secrets.server.state.restore.Row;
import io.pawl.secrets.server.state.token.PersonChange;
import io.pawl.secrets.server.state.token.PersonRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The features' commands and fields that the model does not generate. */
final class FeatureScript extends Script {
  private static final TestIssuer ISSUER = TestIssuer.ec("1");

  /** More than one step of a restore clears. */
  private static final int LARGE_VALUES = 12;

  private static final int CLEANUP_INTERVAL = 1000;

  private final InMemoryApi api =
      new InMemoryApi(
          List.of(
              new SynchronousProviders().asFeature(),
              KV,
              TRANSIT,
              GROUPS,
              LOGIN,
              APPROLE,
              JWT,
              KUBERNETES));
  private final Client operator = api.operator;

  FeatureScript(SystemUnderTest system) {
    super(system);
  }

  @Override
  void play() {
    configure();
    actAsPeople();
    actAsDelegate();
    disableMethods();
    copy(api);
    configureOidc();
    restore();
    abandonRestore();
    fillWithPeople();
    cleanUp();
  }

  private void configure() {
    post(operator, "sys/mounts/transit", "type", "transit");
    post(operator, "transit/encrypt/k", "plaintext", "aGk=");
    post(operator, "sys/auth/token/tune", "max_lease_ttl", "90d");
    for (String type : List.of("approle", "jwt", "kubernetes")) {
      post(operator, "sys/auth/" + type, "type", type);
    }
    post(operator, "auth/approle/role/web", "token_ttl", "1h");
    post(operator, "auth/jwt/config", "jwt_validation_pubkeys", ISSUER.pem());
    post(
        operator,
        "auth/jwt/role/people",
        "user_claim",
        "name",
        "bound_audiences",
        "pawl",
        "groups_claim",
        "groups");
    post(
        operator,
        "auth/kubernetes/config",
        "kubernetes_host",
        "https://a",
        "token_reviewer_jwt",
        "x",
        "issuer",
        "https://a/" + "long".repeat(20));
  }

  /** The guards of these requests rely on the rows that make a group's people operators. */
  private void actAsPeople() {
    String group =
        operator
            .post("identity/group", "name", "admins", "type", "external", "policies", "root")
            .text("data.id");
    String method = operator.get("sys/auth/jwt").text("data.accessor");
    post(
        operator,
        "identity/group-alias",
        "name",
        "admins",
        "mount_accessor",
        method,
        "canonical_id",
        group);

    Client dana = signIn("dana", "admins");
    post(dana, "secret/data/db", "data", Map.of("password", "golden"));
    post(dana, "auth/token/create");
    post(dana, "tokens", "name", "ci", "operator", false);
    post(dana, "auth/approle/role/web/secret-id");
    var unused = signIn("a subject/that needs a digest", "guests");
    operator.send("DELETE", "access/jwt-dana", "").expect(200);
  }

  private Client signIn(String person, String group) {
    String jwt =
        ISSUER.sign(
            Map.of(
                "sub",
                person,
                "name",
                person,
                "aud",
                "pawl",
                "exp",
                1L << 40,
                "groups",
                List.of(group)));
    return api.withToken(
        api.anonymous("10.0.0.9").post("auth/jwt/login", "role", "people", "jwt", jwt));
  }

  private void actAsDelegate() {
    post(operator, "sys/auth/team", "type", "jwt");
    api.putPolicy("team", Rule.of("auth/team/*", Capability.CREATE, Capability.UPDATE));
    Client delegate =
        api.withToken(operator.post("auth/token/create", "policies", List.of("team")));
    post(delegate, "auth/team/config", "jwt_validation_pubkeys", ISSUER.pem());
    post(delegate, "auth/team/role/web", "user_claim", "sub", "bound_subject", "web");
  }

  /** The sweeps remove a delegation and a reservation for operators. */
  private void disableMethods() {
    operator.send("DELETE", "identity/group/name/admins", "").expect(204);
    operator.send("DELETE", "sys/auth/team", "").expect(204);
    operator.send("DELETE", "sys/auth/jwt", "").expect(204);
    api.runJobs();
  }

  private void fillWithPeople() {
    Mount method = MountTable.get(state(), SignOnFixtures.MOUNT.path()).orElseThrow();
    List<String> people =
        IntStream.range(0, 256).mapToObj(i -> Person.principal(method.path(), "x" + i)).toList();
    for (String principal : people) {
      PersonRecord person = new PersonRecord(principal, "x".repeat(32 << 10), Optional.empty());
      accept(new PersonChange.Adopt(List.of(person)));
    }
    refuse(AccessError.PEOPLE_FULL, proposal(SignOnFixtures.loginOfPerson(method)));
    accept(new PersonChange.Evict(people));
    accept(SignOnFixtures.loginOfPerson(method));
  }

  /** Not through the API, which would contact the provider. */
  private void configureOidc() {
    accept(new MountChange.Add(SignOnFixtures.MOUNT));
    JwtConfig provider =
        new JwtConfig(new SigningKeys.Discovery(new Endpoint("https://a", "")), "", "", List.of());
    OidcConfig config =
        new OidcConfig(provider, "pawl", Annotations.NONE.with("oidc_response_types", "code"));
    accept(new LoginChange.Configure(state().revision(), config, Optional.of(envelope(1))));
  }

  private void restore() {
    List<Row> backup = backUp();
    long revision = state().revision();
    for (int i = 0; i < LARGE_VALUES; i++) {
      accept(write(put("large/" + i, StatePage.MAX_BYTES)));
    }

    long id = begin();
    refuse(new RestoreChange.Begin());
    accept(stage(id, 0, Optional.empty(), backup.subList(0, 1)));
    refuse(new RestoreChange.Step(id, Action.FREEZE));
    accept(stage(id, 1, Optional.of(revision), backup.subList(1, backup.size())));
    accept(new RestoreChange.Step(id, Action.FREEZE));
    refuse(write(put("frozen", 0)));
    accept(new RestoreChange.Step(id, Action.COMMIT));
    refuse(new RestoreChange.Step(id, Action.ABANDON));
    finish(id);
    accept(write(put("restored", 0)));
  }

  private void abandonRestore() {
    long id = begin();
    accept(stage(id, 0, Optional.empty(), backUp()));
    accept(rotation(new DekId(9)));
    refuse(stage(id, 1, Optional.empty(), List.of()));
    accept(new RestoreChange.Step(id, Action.ABANDON));
    refuse(new RestoreChange.Step(id, Action.COMMIT));
    finish(id);
  }

  /** The restore has skipped so many revisions that the first results are due to be forgotten. */
  private void cleanUp() {
    accept(
        write(put("a".repeat(ValueName.MAX_LENGTH), 0), put("b".repeat(ValueName.MAX_LENGTH), 0)));
    for (int i = 0; i < CLEANUP_INTERVAL; i++) {
      accept(new Noop());
    }
  }

  private List<Row> backUp() {
    List<Row> rows = new ArrayList<>();
    system
        .rows()
        .scan(
            Bytes.EMPTY,
            (key, row) -> {
              CATALOG
                  .slices()
                  .tableOf(key)
                  .filter(it -> RestoreChange.Stage.isRestored(it, /* keepCredentials= */ true))
                  .ifPresent(table -> rows.add(new Row(key, row)));
              return true;
            });
    return rows;
  }

  private long begin() {
    accept(new RestoreChange.Begin());
    return state().revision();
  }

  private static Command stage(long id, long number, Optional<Long> revision, List<Row> rows) {
    return RestoreChange.Stage.of(id, number, revision, rows, CATALOG.slices());
  }

  private void finish(long id) {
    while (RestoreTable.current(state()).isPresent()) {
      accept(new RestoreChange.Step(id, Action.ADVANCE));
    }
  }

  private ValueChange put(String name, int length) {
    return new ValueChange.Put(
        new ValueName(name), ValueChange.Condition.NONE, "", envelope(length));
  }
}
