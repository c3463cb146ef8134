// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.http.v1;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.stream.Collectors.toSet;

import com.google.common.collect.Lists;
import io.pawl.app.api.AccessApi;
import io.pawl.app.api.error.AccessError;
import io.pawl.app.protocol.json.Json;
import io.pawl.app.server.http.Call;
import io.pawl.app.server.http.Response;
import io.pawl.app.server.http.Routes;
import io.pawl.app.server.pipeline.Operation;
import io.pawl.app.server.service.access.AccessService;
import io.pawl.app.server.service.access.TokenListing;
import io.pawl.app.server.service.access.TokenRef;
import io.pawl.app.server.service.access.TokenService;
import io.pawl.app.server.state.policy.Identity;
import io.pawl.app.server.state.policy.Person;
import io.pawl.app.server.state.policy.Policy;
import io.pawl.app.server.state.policy.PolicyName;
import io.pawl.app.server.state.policy.Rule;
import io.pawl.app.server.state.token.Token;
import io.pawl.app.server.state.token.TokenSpec;
import io.pawl.domain.row.Page;
import io.pawl.domain.wire.Bytes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** {@code /v1/tokens} and {@code /v1/access}. */
public record AccessRoutes(TokenService tokens, AccessService access) {

  public void addTo(Routes routes) {
    routes.get("/v1/tokens", this::listTokens);
    routes.post("/v1/tokens", this::createToken);
    routes.delete("/v1/tokens/*", this::revokeToken);

    routes.get(
        "/v1/access",
        call -> access.list(call.parameter("after").orElse("")).map(AccessRoutes::ruleList));
    routes.get(
        "/v1/access/*?path",
        call ->
            access
                .explain(principal(call), call.parameter("path").orElseThrow())
                .map(AccessRoutes::explanation));
    routes.post(
        "/v1/access/*?restore=true",
        call -> access.restore(principal(call)).map(AccessRoutes::changed));
    routes.delete("/v1/access/*", this::deny);
  }

  private Operation<Response> listTokens(Call call) {
    String after = call.parameter("after").orElse("");
    checkArgument(after.matches("([0-9a-f]{64})?"), "?after must be the next field of a page.");
    return TokenListing.page(Bytes.ofHex(after)).map(AccessRoutes::tokenList);
  }

  private Operation<Response> createToken(Call call) {
    AccessApi.CreateTokenRequest spec = call.json(AccessApi.CreateTokenRequest.class);
    checkArgument(
        spec.ttlSeconds().orElse(1L) > 0, "ttl_seconds must be positive. Omit it for no expiry.");
    long ttl = TimeUnit.SECONDS.toMillis(spec.ttlSeconds().orElse(0L));
    Set<PolicyName> policies =
        spec.policies().orElse(List.of()).stream().map(PolicyName::parse).collect(toSet());
    checkArgument(
        policies.isEmpty() || !(spec.operator() || policies.contains(PolicyName.ROOT)),
        "An operator's token has only the root policy. Ask for an operator, and omit the policies.");
    return tokens
        .create(TokenSpec.of(Identity.named(spec.name(), spec.operator()).plus(policies), ttl))
        .afterBarrier()
        .mapInContext(
            (issued, context) ->
                Response.json(
                    new AccessApi.CreateTokenResponse(
                        issued.secret(),
                        issued.token().accessor(),
                        unlessEmpty(AccessService.warningsAbout(spec.name(), policies, context)))));
  }

  private Operation<Response> revokeToken(Call call) {
    return tokens
        .revoke(new TokenRef.ByAccessor(call.wildcard()))
        .map(it -> it.orElseThrow(() -> AccessError.TOKEN_NOT_FOUND.fault("No token has this id.")))
        .map(Response::done);
  }

  private Operation<Response> deny(Call call) {
    // Reject unknown parameters, so that a misspelled ?prefix does not revoke everything.
    checkArgument(
        Set.of("force").containsAll(call.parameterNames()),
        "The only query parameters are ?prefix and ?force.");
    return access.deny(principal(call), call.isTrue("force")).map(AccessRoutes::changed);
  }

  public static String principal(Call call) {
    checkArgument(!call.wildcard().isEmpty(), "The path must end with the name of a principal.");
    return call.wildcard();
  }

  public static Response changed(AccessService.Changed change) {
    return Response.json(
        new AccessApi.Changed(
            change.write().revision(),
            change.principal().name(),
            change.principal().person(),
            unlessEmpty(change.uncovered()),
            unlessEmpty(change.warnings())));
  }

  private static <T> Optional<List<T>> unlessEmpty(List<T> items) {
    return items.isEmpty() ? Optional.empty() : Optional.of(items);
  }

  private static Response tokenList(TokenListing page) {
    return Response.json(
        new AccessApi.TokenList(
            Lists.transform(page.tokens(), AccessRoutes::token), page.next().map(Bytes::toHex)));
  }

  private static AccessApi.TokenInfo token(TokenService.Lease lease) {
    Token token = lease.token();
    return new AccessApi.TokenInfo(
        token.accessor(),
        token.identity().name(),
        token.spec().displayName(),
        token.identity().person().map(Person::displayName),
        names(token.identity().policies()),
        unlessEmpty(names(lease.groupPolicies())),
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
        policy.ownerDisplayName(),
        policy.suspendsOwner(),
        Lists.transform(policy.rules(), AccessRoutes::rule));
  }

  private static Response explanation(AccessService.Explanation found) {
    List<AccessApi.GroupPolicies> groups =
        Lists.transform(
            found.groups(),
            grant -> new AccessApi.GroupPolicies(grant.group(), names(grant.policies())));
    return Response.json(
        new AccessApi.Explanation(
            found.identity().name(),
            found.identity().person().map(Person::displayName),
            names(found.identity().directPolicies()),
            unlessEmpty(groups),
            found.isSuspended(),
            Lists.transform(
                found.matches(),
                match -> new AccessApi.Match(rule(match.rule()), names(match.policies())))));
  }

  private static List<String> names(Set<PolicyName> policies) {
    return policies.stream().map(PolicyName::value).toList();
  }

  private static AccessApi.PathRule rule(Rule rule) {
    return new AccessApi.PathRule(
        rule.pattern().text(), rule.capabilities().stream().map(Json::name).toList());
  }
}
