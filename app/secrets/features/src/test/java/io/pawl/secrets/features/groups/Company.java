// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.groups;

import static io.pawl.secrets.features.TestFeatures.APPROLE;
import static io.pawl.secrets.features.TestFeatures.GROUPS;
import static io.pawl.secrets.features.TestFeatures.JWT;
import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.TestFeatures.LOGIN;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.secrets.features.SynchronousProviders;
import io.pawl.secrets.features.jwt.io.TestIssuer;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.Rule;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenChange;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A cluster whose people sign in at {@code auth/sso/}. The group {@code staff} may use the value
 * {@code db}, and create tokens and secret IDs.
 */
final class Company {
  static final TestIssuer ISSUER = TestIssuer.ec("1");
  static final String ROLE = "auth/sso/role/people";

  final InMemoryApi api;
  final Client operator;
  private int oldTokens;

  Company() {
    api =
        new InMemoryApi(
            List.of(new SynchronousProviders().asFeature(), KV, GROUPS, LOGIN, JWT, APPROLE));
    operator = api.operator;
    enable("sso");
    api.putPolicy(
        "staff",
        Rule.of("secret/data/db", Capability.READ, Capability.UPDATE),
        Rule.of("auth/token/create*", Capability.UPDATE, Capability.SUDO),
        Rule.of("auth/approle/role/+/secret-id", Capability.UPDATE));
    group("staff", "staff");
    operator.send("PUT", "values/db", "s3cret").expect(204);
  }

  void enable(String method) {
    String path = "auth/" + method;
    operator.post("sys/" + path, "type", "jwt").expect(204);
    operator.post(path + "/config", "jwt_validation_pubkeys", ISSUER.pem()).expect(204);
    operator
        .post(
            path + "/role/people",
            "user_claim",
            "name",
            "bound_audiences",
            "pawl",
            "groups_claim",
            "groups",
            "token_ttl",
            "1h")
        .expect(204);
  }

  /** Creates a group with an alias of the same name, and returns the alias's path. */
  @CanIgnoreReturnValue
  String group(String name, String policies) {
    String id =
        operator
            .post("identity/group", "name", name, "type", "external", "policies", policies)
            .expect(200)
            .text("data.id");
    return "identity/group-alias/id/" + alias(operator, name, id).expect(200).text("data.id");
  }

  Reply alias(Client caller, String name, String groupId) {
    String accessor = operator.get("sys/auth/sso").text("data.accessor");
    return caller.post(
        "identity/group-alias", "name", name, "mount_accessor", accessor, "canonical_id", groupId);
  }

  Reply login(String method, String role, String subject, String name, String... groups) {
    Map<String, Object> claims =
        Map.of(
            "sub",
            subject,
            "name",
            name,
            "aud",
            "pawl",
            "exp",
            1L << 40,
            "groups",
            List.of(groups));
    return api.anonymous("10.0.0.9")
        .post("auth/" + method + "/login", "role", role, "jwt", ISSUER.sign(claims));
  }

  Reply login(String subject, String name) {
    return login("sso", "people", subject, name, "staff");
  }

  @CanIgnoreReturnValue
  Client signIn(String subject, String name) {
    return api.withToken(login(subject, name));
  }

  /** Stores a token as cluster version 2 did, without a person or creators. Returns its secret. */
  @CanIgnoreReturnValue
  String issueOldToken(String principal, String displayName, String policy) {
    String secret = "old-" + oldTokens++;
    Identity identity =
        new Identity(
            principal,
            ImmutableSortedSet.of(new PolicyName(policy)),
            Optional.empty(),
            Optional.empty());
    TokenSpec spec =
        new TokenSpec(
            identity,
            TokenSpec.of(identity, 0).lifetime(),
            0,
            displayName,
            ImmutableSortedMap.of(),
            Optional.empty());
    api.commit(
        List.of(
            new TokenChange.Create(
                Token.issue(Token.digestOf(secret), spec, Optional.empty(), 0))));
    return secret;
  }

  static String accessorOf(String secret) {
    return Token.accessorOf(Token.digestOf(secret));
  }

  @CanIgnoreReturnValue
  Reply deny(String name) {
    return operator.send("DELETE", "access/" + name, "");
  }

  @CanIgnoreReturnValue
  Reply denyNew(String name) {
    return deny(name + "?new=true");
  }

  Reply readmit(String name) {
    return operator.post("access/" + name + "?restore=true");
  }

  @CanIgnoreReturnValue
  Reply allow(String name, String level, String prefix) {
    return operator.post("access/" + name, "level", level, "prefix", prefix);
  }

  Reply disallow(String name, String prefix) {
    return operator.send("DELETE", "access/" + name + "?prefix=" + prefix, "");
  }

  /** Asserts the status with which every member answers a client's read of {@code db}. */
  static void assertReads(Client client, int status) {
    client.race("GET", "values/db", "").forEach(reply -> reply.expect(status));
  }
}
