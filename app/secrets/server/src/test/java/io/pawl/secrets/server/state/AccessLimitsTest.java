// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state;

import static io.pawl.domain.arbitrary.Limit.NO_LIMIT;
import static io.pawl.domain.arbitrary.Limit.bytes;
import static io.pawl.domain.arbitrary.Limit.text;
import static io.pawl.secrets.server.AccessFixtures.policies;
import static java.util.Collections.nCopies;

import io.pawl.domain.arbitrary.Limit;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.NotesSlice;
import io.pawl.secrets.server.state.access.AccessGuard;
import io.pawl.secrets.server.state.access.Premise;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.mount.ValueSettings;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.PathPattern;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.token.Lifetime;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenChange;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class AccessLimitsTest {
  private static final Bytes DIGEST = Token.digestOf("");
  private static final Token TOKEN = TestState.token(0, 0, Optional.empty());
  private static final long LATEST_TIME = Long.MAX_VALUE / 2 - 1;

  static Stream<Limit> access() {
    return Stream.of(
        new Limit("principal", 1, 300, n -> new Identity(text(n), policies(0))),
        new Limit("policies of a token", 0, 64, n -> new Identity("a", policies(n))),
        new Limit(
            "policy source", 0, 60 << 10, n -> new Policy(PolicyName.DEFAULT, text(n), List.of())),
        new Limit(
            "rules",
            0,
            1000,
            n -> new Policy(PolicyName.DEFAULT, "", nCopies((int) n, Policy.DENY_ALL))),
        new Limit("path pattern", 0, 1024, n -> new PathPattern(text(n))),
        new Limit("mount path", 1, 127, n -> mount(text(n) + "/")),
        new Limit("mount segments", 1, 5, n -> mount("a/".repeat((int) n))),
        new Limit(
            "description", 0, 512, n -> new Mount.Settings(text(n), 0, 0, ValueSettings.UNSET)),
        new Limit("default TTL", 0, 9, n -> new Mount.Settings("", n, 9, ValueSettings.UNSET)),
        new Limit(
            "maximum TTL", 0, NO_LIMIT, n -> new Mount.Settings("", 0, n, ValueSettings.UNSET)),
        new Limit("swept rows", 0, 100, n -> new MountChange.Sweep(0, nCopies((int) n, DIGEST))),
        new Limit("swept tokens", 0, 500, n -> new TokenChange.Sweep(0, nCopies((int) n, DIGEST))),
        new Limit("increment", 0, Lifetime.LONGEST, n -> new TokenChange.Renew(DIGEST, 0, n)),
        new Limit("time of a renewal", 0, LATEST_TIME, n -> new TokenChange.Renew(DIGEST, n, 0)),
        new Limit("time of a use", 0, LATEST_TIME, n -> new TokenChange.Use(DIGEST, n)));
  }

  static Stream<Limit> digests() {
    return Stream.of(
        new Limit("token", 32, 32, n -> Token.issue(bytes(n), TOKEN.spec(), Optional.empty(), 0)),
        new Limit(
            "parent", 32, 32, n -> Token.issue(DIGEST, TOKEN.spec(), Optional.of(bytes(n)), 0)),
        new Limit("renewal", 32, 32, n -> new TokenChange.Renew(bytes(n), 0, 0)),
        new Limit("use", 32, 32, n -> new TokenChange.Use(bytes(n), 0)),
        new Limit("revocation", 32, 32, n -> new TokenChange.Revoke(bytes(n))),
        new Limit("sweep", 32, 32, n -> new TokenChange.Sweep(0, List.of(bytes(n)))),
        new Limit("bearer", 32, 32, n -> new AccessGuard.Bearer(bytes(n), 0)),
        new Limit("premise", 16, 16, n -> new Premise.Row(Bytes.EMPTY, Optional.of(bytes(n)))));
  }

  @ParameterizedTest
  @MethodSource({"access", "digests"})
  void exactly_the_values_within_a_limit_are_accepted(Limit limit) {
    limit.check();
  }

  private static Mount mount(String path) {
    return new Mount(path, 0, NotesSlice.MOUNT.type(), Mount.Settings.UNSET);
  }
}
