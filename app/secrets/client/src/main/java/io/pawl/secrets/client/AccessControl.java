// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.domain.fault.Fault;
import io.pawl.operator.Call;
import io.pawl.operator.HttpTransport;
import io.pawl.secrets.api.AccessApi;
import io.pawl.secrets.api.Level;
import io.pawl.secrets.api.SecretPath;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Manages tokens and the principals' own policies. Most methods require an operator. A principal is
 * named by a short name that nothing else has, or by its qualified name: {@code app:NAME}, {@code
 * group:NAME}, {@code auth/METHOD/ROLE} or {@code auth/METHOD/sub:SUBJECT}.
 */
public final class AccessControl {
  private static final String TOKENS = "/v1/tokens";
  private static final String RULES = "/v1/access";

  private final HttpTransport transport;

  AccessControl(HttpTransport transport) {
    this.transport = transport;
  }

  /**
   * Creates a token. The cluster stores only its hash, so the secret cannot be retrieved later.
   *
   * @param principal the application that the token authenticates, which may be new
   * @param operator whether the token grants all permissions
   * @param ttl the TTL; empty if the token never expires
   * @param policies in addition to {@code default} and the principal's own rules
   */
  public AccessApi.CreateTokenResponse createToken(
      String principal, boolean operator, Optional<Duration> ttl, String... policies) {
    AccessApi.CreateTokenRequest request =
        new AccessApi.CreateTokenRequest(
            principal,
            operator,
            ttl.map(Duration::toSeconds),
            Optional.of(List.of(policies)).filter(names -> !names.isEmpty()));
    return transport.read(AccessApi.CreateTokenResponse.class, Call.of("POST", TOKENS, request));
  }

  /** Lists the valid tokens, without their secrets. */
  public List<AccessApi.TokenInfo> tokens() {
    return transport
        .pages(AccessApi.TokenList.class, TOKENS + "?after=", AccessApi.TokenList::next)
        .flatMap(page -> page.tokens().stream())
        .toList();
  }

  /** Revokes a token, effective immediately. */
  public void revokeToken(String id) {
    transport.write(Call.of("DELETE", Call.path(TOKENS, id)));
  }

  /**
   * Grants a principal a permission on all values under a prefix, which starts with its mount. A
   * person or a new application needs its qualified name.
   */
  @CanIgnoreReturnValue
  public AccessApi.Changed allow(String principal, Level level, String prefix) {
    String rules = Call.path(RULES, principal);
    return changeAt(
        prefix,
        it -> Call.of("POST", Calls.inMountOf(it, rules), new AccessApi.Grant(level, it.rest())));
  }

  /** Removes a principal's grants on exactly this prefix, unless that would add access. */
  @CanIgnoreReturnValue
  public AccessApi.Changed disallow(String principal, String prefix) {
    return changeAt(
        prefix, it -> Call.of("DELETE", Calls.prefixTarget(Call.path(RULES, principal), it)));
  }

  private AccessApi.Changed changeAt(String prefix, Function<SecretPath, Call> call) {
    return KvMountTable.at(transport, prefix, it -> change(call.apply(it)));
  }

  /** Lifts a {@link #deny denial}. */
  @CanIgnoreReturnValue
  public AccessApi.Changed readmit(String principal) {
    return change(Call.of("POST", Call.path(RULES, principal) + "?restore=true"));
  }

  /**
   * Locks a principal out, effective immediately. The result lists the credentials that it created
   * or that have its name, and that still work.
   *
   * @throws Fault {@code PRINCIPAL_UNKNOWN} or {@code PRINCIPAL_AMBIGUOUS}
   */
  @CanIgnoreReturnValue
  public AccessApi.Changed deny(String principal) {
    return change(Call.of("DELETE", Call.path(RULES, principal)));
  }

  /**
   * Like {@link #deny}, for a person or an application that the cluster may not know yet. It needs
   * its qualified name.
   */
  @CanIgnoreReturnValue
  public AccessApi.Changed denyNew(String principal) {
    return change(Call.of("DELETE", Call.path(RULES, principal) + "?new=true"));
  }

  private AccessApi.Changed change(Call call) {
    return transport.read(AccessApi.Changed.class, call);
  }

  /** Lists the people, applications and roles, with their access. */
  public List<AccessApi.PrincipalInfo> principals() {
    return transport
        .pages(AccessApi.PrincipalList.class, RULES + "?after=", AccessApi.PrincipalList::next)
        .flatMap(page -> page.principals().stream())
        .toList();
  }

  /** Describes the principal or the group that a name means. */
  public AccessApi.PrincipalInfo principal(String name) {
    return transport.read(AccessApi.PrincipalInfo.class, Call.get(Call.path(RULES, name)));
  }

  /**
   * Explains which rule decides a principal's requests for a secret.
   *
   * @param principal a name, or the id of a token
   * @param path such as {@code secret/app/db}. With a trailing slash, that of a listing
   */
  public AccessApi.Explanation explain(String principal, String path) {
    return explainPolicyPath(
        principal, KvMountTable.read(transport).policyPath(new SecretPath(path)));
  }

  /** Like {@link #explain}, for a path in a policy, such as {@code transit/encrypt/k}. */
  public AccessApi.Explanation explainPolicyPath(String principal, String path) {
    return transport.read(
        AccessApi.Explanation.class,
        Call.get(Call.path(RULES, principal) + "?path=" + Call.encodeQuery(path)));
  }
}
