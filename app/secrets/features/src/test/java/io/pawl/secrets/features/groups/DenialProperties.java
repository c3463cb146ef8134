// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.groups;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.json.Json;
import io.pawl.secrets.api.AccessApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** Obtains tokens in every way, under names that collide. */
final class DenialProperties {
  private static final List<String> NAMES = List.of("dana", "eric", "sso-dana", "token-eric");
  private static final int STEPS = 16;

  @Property(tries = 15, shrinking = ShrinkingMode.OFF)
  void after_a_complete_denial_no_token_that_a_listing_attributes_to_the_name_works(
      @ForAll long seed) {
    Run run = new Run(new Random(seed));
    run.add(run.company.login("1", "dana"));
    for (int step = 0; step < STEPS; step++) {
      run.obtainToken();
    }
    for (int i = 0; i < 3; i++) {
      AccessApi.TokenInfo token = run.any(run.listing());
      run.denyAndCheck(run.any(List.of(run.any(NAMES), token.name(), shownName(token))));
    }
  }

  private static String shownName(AccessApi.TokenInfo token) {
    return token.person().orElse(token.displayName());
  }

  private static final class Run {
    final Company company = new Company();
    final Random random;
    final Map<String, Client> tokens = new LinkedHashMap<>();

    Run(Random random) {
      this.random = random;
    }

    <T> T any(List<T> choices) {
      return choices.get(random.nextInt(choices.size()));
    }

    void obtainToken() {
      String name = any(NAMES);
      List<Client> holders = new ArrayList<>(tokens.values());
      holders.add(company.operator);
      Client holder = any(holders);
      String create = any(List.of("auth/token/create", "auth/token/create-orphan"));
      switch (random.nextInt(8)) {
        case 0 -> add(company.login(any(List.of("1", "2", "3")), name));
        case 1 -> add(company.api.withCertificate(name).post("auth/cert/login"));
        case 2 -> add(holder.post(create, "display_name", name));
        case 3 -> add(holder.post(create, "display_name", name, "policies", "staff"));
        case 4 -> add(company.operator.post("tokens", "name", "app:" + name, "operator", true));
        case 5 -> addOld("auth/sso/people", "sso-" + name);
        case 6 -> addOld("auth/token/" + name, "token-" + name);
        default ->
            add(
                holder.post(
                    "tokens", "name", name, "operator", false, "policies", List.of("staff")));
      }
    }

    void addOld(String principal, String displayName) {
      String secret = company.issueOldToken(principal, displayName, "staff");
      tokens.put(Company.accessorOf(secret), company.api.withToken(secret));
    }

    void add(Reply reply) {
      if (reply.status() == 200) {
        boolean isNative = reply.field("auth") == null;
        tokens.put(
            reply.text(isNative ? "id" : "auth.accessor"),
            company.api.withToken(reply.text(isNative ? "token" : "auth.client_token")));
      }
    }

    List<AccessApi.TokenInfo> listing() {
      return Json.read(company.operator.get("tokens").body(), AccessApi.TokenList.class).tokens();
    }

    void denyAndCheck(String name) {
      Reply reply = company.deny(name);
      assertThat(reply.status())
          .as(reply.body())
          .isIn(name.equals("ops") ? List.of(400) : List.of(200, 404, 409));
      if (reply.status() != 200) {
        return;
      }
      AccessApi.Changed denial = Json.read(reply.body(), AccessApi.Changed.class);
      String uncovered = denial.uncovered().orElse(List.of()).toString();
      List<String> names = List.of(name, denial.principal());
      List<AccessApi.TokenInfo> listing = listing();
      company.api.pauseFollowers(Duration.ofMillis(200));
      for (AccessApi.TokenInfo token : listing) {
        boolean isAttributed = Stream.of(token.name(), shownName(token)).anyMatch(names::contains);
        if (isAttributed && !uncovered.contains(token.id())) {
          requireNonNull(tokens.get(token.id()))
              .race("GET", "auth/token/lookup-self", "")
              .forEach(response -> response.expect(403, "pawl deny"));
        }
      }
    }
  }
}
