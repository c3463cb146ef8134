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
import io.pawl.app.service.auth.TokenRef;
import io.pawl.app.service.auth.TokenService;
import io.pawl.domain.Page;
import io.pawl.domain.Result.Done;
import io.pawl.domain.access.Identity;
import io.pawl.domain.access.Policy;
import io.pawl.domain.access.PolicyName;
import io.pawl.domain.access.Token;
import io.pawl.domain.access.TokenSpec;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.Bytes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** {@code /v1/tokens} and {@code /v1/access}. */
record AccessRoutes(TokenService tokens, AccessService access) {

  void addTo(Routes routes) {
    routes.get("/v1/tokens", this::listTokens);
    routes.post("/v1/tokens", this::createToken);
    routes.delete(
        "/v1/tokens/*",
        call ->
            changed(
                tokens
                    .revoke(new TokenRef.ByAccessor(call.wildcard()))
                    .map(AccessRoutes::revoked)));

    routes.get(
        "/v1/access",
        call -> access.list(call.parameter("after").orElse("")).map(AccessRoutes::ruleList));
    routes.get(
        "/v1/access/*?path",
        call ->
            access
                .explain(principal(call), call.parameter("path").orElseThrow())
                .map(AccessRoutes::explanation));
    routes.post("/v1/access/*?restore=true", call -> changed(access.restore(principal(call))));
    routes.addForKvMount("POST", "/v1/access/*", this::allow);
    routes.addForKvMount(
        "DELETE",
        "/v1/access/*?prefix",
        call ->
            changed(
                access.remove(
                    principal(call), call.mount(), call.parameter("prefix").orElseThrow())));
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
        spec.ttlSeconds().orElse(1L) > 0, "ttl_seconds must be positive. Omit it for no expiry.");
    long ttl = TimeUnit.SECONDS.toMillis(spec.ttlSeconds().orElse(0L));
    return tokens
        .create(TokenSpec.of(Identity.named(spec.name(), spec.operator()), ttl))
        .map(
            issued ->
                Response.json(
                    new AccessApi.CreateTokenResponse(issued.secret(), issued.token().accessor())));
  }

  private Operation<Response> allow(Call call) {
    AccessApi.Grant grant = call.json(AccessApi.Grant.class);
    return changed(access.allow(principal(call), grant.level(), call.mount(), grant.prefix()));
  }

  private static Done revoked(Optional<Done> revocation) {
    return revocation.orElseThrow(
        () -> new Fault(Sentinel.TOKEN_NOT_FOUND, "No token has this id."));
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

  private static Response tokenList(TokenService.Listing page) {
    return Response.json(
        new AccessApi.TokenList(
            Lists.transform(page.tokens(), AccessRoutes::token), page.next().map(Bytes::toHex)));
  }

  private static AccessApi.TokenInfo token(Token token) {
    return new AccessApi.TokenInfo(
        token.accessor(),
        token.identity().name(),
        names(token.identity().policies()),
        Instant.ofEpochMilli(token.createdAt()),
        token.expiry().map(Instant::ofEpochMilli));
  }

  private static Response ruleList(Page<Policy> page) {
    return Response.json(
        new AccessApi.RuleList(
            Lists.transform(page.items(), AccessRoutes::rules),
            page.next(policy -> policy.name().owner())));
  }

  private static AccessApi.PrincipalRules rules(Policy policy) {
    return new AccessApi.PrincipalRules(
        policy.name().owner(),
        policy.suspendsOwner(),
        Lists.transform(policy.rules(), AccessApi.PathRule::of));
  }

  private static Response explanation(AccessService.Explanation found) {
    return Response.json(
        new AccessApi.Explanation(
            found.identity().name(),
            names(found.identity().policies()),
            found.isSuspended(),
            Lists.transform(
                found.matches(),
                match ->
                    new AccessApi.Match(
                        AccessApi.PathRule.of(match.rule()), names(match.policies())))));
  }

  private static List<String> names(Set<PolicyName> policies) {
    return policies.stream().map(PolicyName::value).toList();
  }
}
