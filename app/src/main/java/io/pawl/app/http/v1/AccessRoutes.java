// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.http.v1;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.Lists;
import io.pawl.app.client.AccessApi;
import io.pawl.app.client.Api;
import io.pawl.app.http.Call;
import io.pawl.app.http.Response;
import io.pawl.app.http.Routes;
import io.pawl.app.pipeline.Operation;
import io.pawl.app.service.auth.AccessService;
import io.pawl.app.service.auth.TokenService;
import io.pawl.domain.Page;
import io.pawl.domain.Result.Done;
import io.pawl.domain.access.Grants;
import io.pawl.domain.access.Rule;
import io.pawl.domain.access.Token;
import io.pawl.domain.wire.Bytes;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** {@code /v1/tokens} and {@code /v1/access}. */
record AccessRoutes(TokenService tokens, AccessService access) {

  void addTo(Routes routes) {
    routes.get("/v1/tokens", this::listTokens);
    routes.post("/v1/tokens", this::createToken);
    routes.delete("/v1/tokens/*", call -> changed(tokens.revoke(call.wildcard())));

    routes.get(
        "/v1/access",
        call -> access.list(call.parameter("after").orElse("")).map(AccessRoutes::ruleList));
    routes.post("/v1/access/*?restore=true", call -> changed(access.restore(principal(call))));
    routes.post("/v1/access/*", this::allow);
    routes.delete(
        "/v1/access/*?prefix",
        call -> changed(access.remove(principal(call), call.parameter("prefix").orElseThrow())));
    routes.delete("/v1/access/*", this::deny);
  }

  private Operation<Response> listTokens(Call call) {
    String after = call.parameter("after").orElse("");
    checkArgument(after.matches("([0-9a-f]{64})?"), "?after must be the next field of a page.");
    return tokens.list(Bytes.ofHex(after)).map(AccessRoutes::tokenList);
  }

  private Operation<Response> createToken(Call call) {
    AccessApi.CreateTokenRequest spec = call.json(AccessApi.CreateTokenRequest.class);
    checkArgument(
        spec.seconds().orElse(1L) > 0, "seconds must be positive. Omit it for no expiry.");
    return tokens
        .create(spec.name(), spec.operator(), Duration.ofSeconds(spec.seconds().orElse(0L)))
        .map(
            issued ->
                Response.json(
                    new AccessApi.CreateTokenResponse(issued.secret(), issued.token().id())));
  }

  private Operation<Response> allow(Call call) {
    AccessApi.Rule rule = call.json(AccessApi.Rule.class);
    return changed(access.allow(principal(call), new Rule(rule.level(), rule.prefix())));
  }

  private Operation<Response> deny(Call call) {
    // A misspelled ?prefix must not revoke everything.
    checkArgument(!call.hasParameters(), "The only query parameter is ?prefix.");
    return changed(access.deny(principal(call)));
  }

  private static String principal(Call call) {
    checkArgument(!call.wildcard().isEmpty(), "The path must end with the name of a principal.");
    return call.wildcard();
  }

  private static Operation<Response> changed(Operation<Done> change) {
    return change.map(done -> Response.json(new Api.WriteResponse(done.revision())));
  }

  private static Response tokenList(Page<Token> page) {
    return Response.json(
        new AccessApi.TokenList(
            Lists.transform(page.items(), AccessRoutes::token),
            page.next(token -> token.digest().toHex())));
  }

  private static AccessApi.TokenInfo token(Token token) {
    return new AccessApi.TokenInfo(
        token.id(),
        token.principal(),
        token.operator(),
        Instant.ofEpochMilli(token.createdAt()),
        token.expiry().map(Instant::ofEpochMilli));
  }

  private static Response ruleList(Page<Map.Entry<String, Grants>> page) {
    return Response.json(
        new AccessApi.RuleList(
            Lists.transform(page.items(), entry -> rules(entry.getKey(), entry.getValue())),
            page.next(Map.Entry::getKey)));
  }

  private static AccessApi.PrincipalRules rules(String principal, Grants grants) {
    return new AccessApi.PrincipalRules(
        principal,
        grants.denied(),
        Lists.transform(grants.rules(), rule -> new AccessApi.Rule(rule.level(), rule.prefix())));
  }
}
