// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.v1;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.stream.Collectors.toSet;

import com.google.common.collect.Lists;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.machine.StatePage;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.AccessApi;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.service.access.AccessService;
import io.pawl.secrets.server.service.access.Explanation;
import io.pawl.secrets.server.service.access.PrincipalListing;
import io.pawl.secrets.server.service.access.TokenListing;
import io.pawl.secrets.server.service.access.TokenRef;
import io.pawl.secrets.server.service.access.TokenService;
import io.pawl.secrets.server.state.policy.Person;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.Rule;
import io.pawl.secrets.server.state.token.Token;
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
        call ->
            PrincipalListing.page(call.parameter("after").orElse(""))
                .map(AccessRoutes::principalList));
    routes.get(
        "/v1/access/*?path",
        call ->
            Explanation.of(principal(call), call.parameter("path").orElseThrow())
                .map(AccessRoutes::explanation));
    routes.get(
        "/v1/access/*",
        call -> PrincipalListing.entry(principal(call)).map(entry -> Response.json(info(entry))));
    routes.post(
        "/v1/access/*?restore=true",
        call -> access.readmit(principal(call)).map(AccessRoutes::changed));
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
        .create(spec.name(), spec.operator(), policies, ttl)
        .map(
            issued ->
                Response.json(
                    new AccessApi.CreateTokenResponse(
                        issued.secret(),
                        issued.token().accessor(),
                        unlessEmpty(issued.lease().warnings()))));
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
        call.parameterNames().stream().allMatch("new"::equals),
        "A denial takes only ?new=true, with a qualified name such as app:NAME. To remove a grant, pass ?prefix.");
    String name = principal(call);
    Operation<AccessService.Changed> denial =
        call.isTrue("new") ? access.denyNew(name) : access.deny(name);
    return denial.map(AccessRoutes::changed);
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
            change.principal().kind(),
            change.tokens(),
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

  private static AccessApi.TokenInfo token(TokenListing.Entry entry) {
    Token token = entry.lease().token();
    return new AccessApi.TokenInfo(
        token.accessor(),
        token.identity().name(),
        token.spec().displayName(),
        token.identity().person().map(Person::displayName),
        names(token.identity().policies()),
        unlessEmpty(names(entry.lease().groupPolicies())),
        Instant.ofEpochMilli(token.createdAt()),
        entry.expiry().map(Instant::ofEpochMilli));
  }

  private static Response principalList(StatePage<PrincipalListing.Entry> page) {
    return Response.json(
        new AccessApi.PrincipalList(
            Lists.transform(page.items(), AccessRoutes::info),
            page.next(entry -> entry.principal().name())));
  }

  private static AccessApi.PrincipalInfo info(PrincipalListing.Entry entry) {
    return new AccessApi.PrincipalInfo(
        entry.principal().qualifiedName(),
        entry.principal().kind(),
        entry.principal().label(),
        entry.isDenied(),
        Lists.transform(entry.grants(), grant -> new AccessApi.Grant(grant.level(), grant.path())),
        Lists.transform(entry.otherRules(), AccessRoutes::rule),
        names(entry.policies()),
        entry.groups(),
        entry.tokens(),
        entry.lastLogin().map(Instant::ofEpochMilli));
  }

  private static Response explanation(Explanation found) {
    List<AccessApi.GroupPolicies> groups =
        Lists.transform(
            found.groups(),
            grant -> new AccessApi.GroupPolicies(grant.group(), names(grant.policies())));
    return Response.json(
        new AccessApi.Explanation(
            found.principal().name(),
            found.principal().person(),
            found.principal().kind(),
            names(found.policies()),
            unlessEmpty(groups),
            found.isDenied(),
            Lists.transform(
                found.matches(),
                match -> new AccessApi.Match(rule(match.rule()), names(match.policies()))),
            unlessEmpty(found.notes())));
  }

  private static List<String> names(Set<PolicyName> policies) {
    return policies.stream().map(PolicyName::value).toList();
  }

  private static AccessApi.PathRule rule(Rule rule) {
    return new AccessApi.PathRule(
        rule.pattern().text(), rule.capabilities().stream().map(Json::name).toList());
  }
}
