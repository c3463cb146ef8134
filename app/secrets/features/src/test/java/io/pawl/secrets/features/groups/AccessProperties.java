// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.groups;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.AccessApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.http.InMemoryRestore;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Rule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.statistics.Statistics;

/**
 * Mixes logins, expiry, renames, namesakes, nested grants, denials, restores and mistyped names,
 * and compares what each command reports with what the credentials can then do.
 */
final class AccessProperties {
  private static final int STEPS = 50;
  private static final String ROLE = "auth/sso/people";
  private static final String PERSON = "auth/sso/sub:";
  private static final List<String> SUBJECTS = List.of("1", "2");
  private static final List<String> USERS = List.of("dana", "dana", "DANA", "eric", "web");
  private static final List<String> QUALIFIED = List.of(PERSON + "1", PERSON + "2", "app:web");
  private static final List<String> SHORT =
      List.of("dana", "sso-dana", "sso-eric", "web", "sso/people", "team");
  private static final List<String> MISTYPED =
      List.of("dnaa", "sso-erik", "Web", "auth/sso/peple", "auth/soo/sub:1", "group:taem");
  private static final List<String> PREFIXES = List.of("", "app/", "app/prod/");
  private static final List<String> VALUES = List.of("x", "app/x", "app/prod/x");

  private enum Verb {
    READ("data", "read"),
    WRITE("data", "update"),
    DESTROY("destroy", "update");

    final String section;
    final String capability;

    Verb(String section, String capability) {
      this.section = section;
      this.capability = capability;
    }
  }

  private record Request(Verb verb, String value) {
    static final List<Request> ALL =
        Stream.of(Verb.values())
            .flatMap(verb -> VALUES.stream().map(value -> new Request(verb, value)))
            .toList();

    String path() {
      return "secret/%s/%s".formatted(verb.section, value);
    }

    boolean succeedsFor(Client client) {
      Reply reply =
          switch (verb) {
            case READ -> client.get(path());
            case WRITE -> client.post(path(), "data", Map.of("a", "b"));
            case DESTROY -> client.post(path(), "versions", List.of(1_000_000));
          };
      assertThat(reply.status()).as(reply.body()).isIn(200, 204, 403);
      return reply.status() != 403;
    }
  }

  private record Credential(String principal, Client client, boolean isToken) {
    boolean isOf(String other) {
      return principal.equals(other) || (other.equals(ROLE) && principal.startsWith(PERSON));
    }

    /** Asks in one request. {@link Run#checkExplanation} compares this with real ones. */
    Set<Request> access() {
      Reply reply =
          client.post(
              "sys/capabilities-self", "paths", Request.ALL.stream().map(Request::path).toList());
      return Request.ALL.stream()
          .filter(
              it ->
                  reply.status() == 200
                      && reply.text("data." + it.path()).contains(it.verb().capability))
          .collect(toSet());
    }
  }

  /** What the identity provider says about a person. */
  private record Account(String user, String group) {}

  @Property(tries = 8, seed = "1", shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
  void every_answer_about_access_is_true(@ForAll long seed) {
    Run run = new Run(new Random(seed));
    for (int step = 0; step < STEPS; step++) {
      run.step();
    }
    Statistics.coverage(
        coverage ->
            Stream.of(
                    "allow",
                    "disallow",
                    "deny",
                    "readmit",
                    "GRANT_CONFLICT",
                    "PRINCIPAL_AMBIGUOUS",
                    "PRINCIPAL_UNKNOWN",
                    "signed out")
                .forEach(outcome -> coverage.check(outcome).count(count -> count > 0)));
  }

  @Property(tries = 100, shrinking = ShrinkingMode.OFF)
  @Tag("long")
  void every_answer_is_true_for_random_seeds(@ForAll long seed) {
    every_answer_about_access_is_true(seed);
  }

  private static final class Run {
    final Company company = new Company();
    final Client operator = company.operator;
    final Random random;
    final Credential certificate =
        new Credential("web", company.api.withCertificate("web"), /* isToken= */ false);
    final List<Credential> credentials = new ArrayList<>(List.of(certificate));
    final Map<String, Account> lastLogins = new HashMap<>();
    final Set<String> denied = new HashSet<>();
    Set<String> deniedInBackup = Set.of();
    Bytes backup;

    Run(Random random) {
      this.random = random;
      company.api.putPolicy(
          "team", Rule.of("secret/data/app/*", Capability.READ, Capability.UPDATE));
      company.group("team", "team");
      VALUES.forEach(value -> operator.post("secret/data/" + value, "data", Map.of()).expect(200));
      backup = InMemoryRestore.backUp(company.api);
    }

    <T> T any(List<T> choices) {
      return choices.get(random.nextInt(choices.size()));
    }

    void step() {
      String name = any(any(List.of(QUALIFIED, QUALIFIED, QUALIFIED, SHORT, SHORT, MISTYPED)));
      switch (random.nextInt(20)) {
        case 0, 1, 2 ->
            logIn(PERSON + any(SUBJECTS), new Account(any(USERS), any(List.of("team", "none"))));
        case 3 -> createToken();
        case 4 -> expireTokens();
        case 5 -> backUpOrRestore();
        case 6, 7 -> deny(name);
        case 8, 9, 10 -> readmit(name);
        case 11, 12, 13, 14 -> disallow(name, any(PREFIXES));
        default -> allow(name, any(List.of("read", "write")), any(PREFIXES));
      }
    }

    @CanIgnoreReturnValue
    Optional<Credential> logIn(String person, Account account) {
      Reply reply =
          company.login(
              "sso", "people", person.substring(PERSON.length()), account.user(), account.group());
      if (denied.contains(person) || denied.contains(ROLE)) {
        reply.expect(403, "pawl deny");
        return Optional.empty();
      }
      Credential token = new Credential(person, company.api.withToken(reply), /* isToken= */ true);
      lastLogins.put(person, account);
      credentials.add(token);
      return Optional.of(token);
    }

    void createToken() {
      Reply reply =
          operator.post(
              "tokens",
              "name",
              "app:web",
              "operator",
              false,
              "ttl_seconds",
              3600,
              "policies",
              List.of(any(List.of("team", "default"))));
      credentials.add(
          new Credential(
              "web", company.api.withToken(reply.expect(200).text("token")), /* isToken= */ true));
    }

    void expireTokens() {
      company.api.advance(Duration.ofMinutes(61));
      company.api.runJobs();
      credentials.removeIf(Credential::isToken);
    }

    void backUpOrRestore() {
      if (random.nextBoolean()) {
        backup = InMemoryRestore.backUp(company.api);
        deniedInBackup = Set.copyOf(denied);
      } else {
        InMemoryRestore.run(company.api, backup, /* keepTokens= */ false);
        credentials.removeIf(Credential::isToken);
        denied.addAll(deniedInBackup);
      }
    }

    void allow(String name, String level, String prefix) {
      List<Request> granted =
          Request.ALL.stream()
              .filter(
                  it ->
                      it.value().startsWith(prefix)
                          && (level.equals("write") || it.verb() == Verb.READ))
              .toList();
      check(
          "allow",
          name,
          () -> company.allow(name, level, prefix),
          (change, before, after) -> {
            boolean isRoleDenied = change.principal().startsWith(PERSON) && denied.contains(ROLE);
            assertThat(after)
                .isEqualTo(isRoleDenied ? Set.of() : Sets.union(before, Set.copyOf(granted)));
            assertThat(name).isIn(change.principal(), "app:web");
          });
    }

    void disallow(String name, String prefix) {
      check(
          "disallow",
          name,
          () -> company.disallow(name, prefix),
          (change, before, after) -> {
            assertThat(after).isSubsetOf(before);
            assertThat(Sets.difference(before, after))
                .allMatch(it -> it.value().startsWith(prefix));
            if (after.stream().anyMatch(it -> it.value().startsWith(prefix))) {
              assertThat(change.warnings().orElseThrow())
                  .anyMatch(it -> it.contains("still has access"));
            }
          });
    }

    void deny(String name) {
      check(
          "deny",
          name,
          () -> track(company.deny(name), denied::add),
          (change, before, after) -> assertThat(after).isEmpty());
    }

    void readmit(String name) {
      check(
          "readmit",
          name,
          () -> track(company.readmit(name), denied::remove),
          (change, before, after) -> assertThat(before).isEmpty());
    }

    static Reply track(Reply reply, Consumer<String> onSuccess) {
      if (reply.status() == 200) {
        onSuccess.accept(reply.text("principal"));
      }
      return reply;
    }

    /** What a command promises to each credential of its principal. */
    interface Promise {
      void check(AccessApi.Changed change, Set<Request> before, Set<Request> after);
    }

    void check(String verb, String name, Supplier<Reply> command, Promise promise) {
      Map<Credential, Set<Request>> before = Maps.toMap(credentials, Credential::access);
      Reply reply = command.get();
      Map<Credential, Set<Request>> after = Maps.toMap(credentials, Credential::access);
      Statistics.collect(reply.status() == 200 ? verb : reply.text("sentinel"));
      if (reply.status() != 200) {
        assertThat(reply.status()).as(reply.body()).isIn(400, 404, 409);
        assertThat(after).as(reply.body()).isEqualTo(before);
        // The cluster forgets nobody, so it knows every name that somebody has.
        assertThat(
                reply.text("sentinel").equals("PRINCIPAL_UNKNOWN")
                    ? peopleCalled(name, String::equals)
                    : List.of())
            .isEmpty();
        return;
      }

      AccessApi.Changed change = Json.read(reply.body(), AccessApi.Changed.class);
      String principal = change.principal();
      assertThat(name).isNotIn(MISTYPED);
      assertThat(peopleCalled(name, String::equalsIgnoreCase)).isSubsetOf(principal);
      before.forEach(
          (credential, access) -> {
            if (credential.isOf(principal)) {
              promise.check(change, access, requireNonNull(after.get(credential)));
              credential
                  .client()
                  .get("auth/token/lookup-self")
                  .expect(isDenied(credential) ? 403 : 200);
            } else {
              assertThat(after).containsEntry(credential, access);
            }
          });
      assertThat(change.tokens())
          .isEqualTo(
              credentials.stream()
                  .filter(
                      it ->
                          it.isToken()
                              && it.isOf(principal)
                              && !(verb.equals("readmit") && isDenied(it)))
                  .count());
      checkExplanation(
          principal.equals(ROLE) ? PERSON + any(SUBJECTS) : principal, any(Request.ALL));
    }

    boolean isDenied(Credential credential) {
      return denied.stream().anyMatch(credential::isOf);
    }

    List<String> peopleCalled(String name, BiPredicate<String, String> matches) {
      return List.copyOf(
          Maps.filterValues(lastLogins, it -> matches.test(it.user(), name.replace("sso-", "")))
              .keySet());
    }

    /** Explains first, so that a person may still be signed out. */
    void checkExplanation(String principal, Request request) {
      boolean isPerson = principal.startsWith(PERSON);
      Reply reply =
          operator
              .get("access/%s?path=%s".formatted(isPerson ? principal : "app:web", request.path()))
              .expect(200);
      AccessApi.Explanation explanation = Json.read(reply.body(), AccessApi.Explanation.class);
      boolean isAllowed =
          !explanation.denied()
              && explanation.matches().stream()
                  .limit(1)
                  .anyMatch(it -> it.rule().capabilities().contains(request.verb().capability));

      List<Credential> held = credentials.stream().filter(it -> it.isOf(principal)).toList();
      for (Credential credential : held) {
        boolean succeeds = request.succeedsFor(credential.client());
        assertThat(credential.access().contains(request)).isEqualTo(succeeds);
        if (succeeds != isAllowed) {
          reply.expect(200, "The answer differs");
        }
      }
      Account last = lastLogins.get(principal);
      if (last != null) {
        if (held.isEmpty()) {
          reply.expect(200, "signed out", "last login");
          Statistics.collect("signed out");
        }
        assertThat(
                logIn(principal, last).filter(it -> request.succeedsFor(it.client())).isPresent())
            .as(reply.body())
            .isEqualTo(isAllowed);
      }
    }
  }
}
