// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.groups;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.server.http.InMemoryApi.Client;
import io.pawl.app.server.state.access.AccessGuard;
import io.pawl.app.server.state.access.Premise;
import io.pawl.app.server.state.policy.Capability;
import io.pawl.app.server.state.policy.Rule;
import io.pawl.domain.log.ClusterVersion;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A member of 1.1.0 cannot decode a guard that names a rule which its release does not have. */
final class OlderMembersTest {
  private static final String RULE_OF_VERSION_2 =
      "(?s)!(policy|mount|role|login-config|group|group-name|group-alias|group-claim)\\|.*";

  @Test
  void guards_at_cluster_version_2_name_only_the_rules_of_that_version() {
    Company company = new Company(ClusterVersion.V2);
    company.api.putPolicy(
        "principal:admin", Rule.of("*", Capability.UPDATE, Capability.DELETE, Capability.SUDO));
    Client admin = company.api.withCertificate("admin");

    admin.send("DELETE", company.group("guests", "default"), "").expect(204);
    admin.send("DELETE", "identity/group/name/guests", "").expect(204);
    admin.post(Company.ROLE, "token_ttl", "2h").expect(204);
    company.signIn("1", "dana").send("PUT", "values/db", "x").expect(204);
    admin.send("DELETE", "sys/auth/sso", "").expect(204);

    Stream<String> rules =
        company.api.proposals().stream()
            .flatMap(
                proposal ->
                    proposal.guard() instanceof AccessGuard.ByPremises guard
                        ? guard.premises().stream()
                        : Stream.empty())
            .flatMap(it -> it instanceof Premise.Row row ? Stream.of(row.key()) : Stream.empty())
            .map(key -> new String(key.toArray(), ISO_8859_1));
    assertThat(rules).isNotEmpty().allMatch(key -> key.matches(RULE_OF_VERSION_2));
  }
}
