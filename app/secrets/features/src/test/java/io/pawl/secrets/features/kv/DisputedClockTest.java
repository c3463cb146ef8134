// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv;

import static io.pawl.domain.fault.ClusterError.CLOCK_UNTRUSTED;
import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.kv.ValueFixtures.path;
import static io.pawl.secrets.server.InMemoryMember.OPERATOR;
import static io.pawl.secrets.server.InMemoryMember.resultOf;
import static io.pawl.secrets.server.ScriptedFollower.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pawl.core.internal.node.routes.PeerRoute;
import io.pawl.core.internal.protocol.HttpInput;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.replica.clock.ClockComparison;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.api.error.KvError;
import io.pawl.secrets.features.kv.service.Edit;
import io.pawl.secrets.features.kv.service.ValueReads;
import io.pawl.secrets.features.kv.service.ValueWrites;
import io.pawl.secrets.features.kv.state.KvMounts;
import io.pawl.secrets.features.kv.state.ValueChange.Condition;
import io.pawl.secrets.server.AccessFixtures;
import io.pawl.secrets.server.InMemoryMember;
import io.pawl.secrets.server.ScriptedFollower;
import io.pawl.secrets.server.pipeline.Caller;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.service.access.TokenRef;
import io.pawl.secrets.server.state.mount.ValueSettings;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.token.Lifetime;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenChange;
import io.pawl.secrets.server.state.token.TokenSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a member serves while both other members disagree with its clock. */
final class DisputedClockTest {
  private static final Duration TTL = Duration.ofHours(1);

  private final ScriptedFollower follower = new ScriptedFollower(List.of(KV));
  private final ValueReads reads = follower.member.server.require(ValueReads.class);
  private final ValueWrites writes = follower.member.server.require(ValueWrites.class);
  private final Caller expiringToken = token("expiring", TTL);
  private final Caller permanentToken = token("permanent", Duration.ZERO);
  private final Caller expiringCertificate = certificate("ops", /* isMember= */ false);

  DisputedClockTest() {
    follower.succeed(put("permanent"));
    ValueSettings.Update ttl =
        new ValueSettings.Update(Optional.empty(), Optional.empty(), Optional.of(TTL.toMillis()));
    follower.succeed(writes.configureDefaults(KvMounts.DEFAULT, ttl));
    follower.catchUp();
    follower.succeed(put("expiring"));
  }

  @ParameterizedTest
  @ValueSource(longs = {8, -8, 86_400, -86_400})
  void what_never_expires_is_served_but_no_time_is_stored(long othersAhead) {
    dispute(othersAhead);

    assertThat(resultOf(follower.run(permanentToken, get("permanent"))).plaintext()).isPresent();
    assertThat(resultOf(follower.run(permanentToken, revokeSelf()))).isPresent();
    assertFails(follower.run(permanentToken, get("permanent")), AccessError.TOKEN_UNKNOWN);

    assertFails(follower.run(OPERATOR, put("permanent")), CLOCK_UNTRUSTED);
    assertFails(follower.run(OPERATOR, follower.member.rotate(Purpose.RAFT)), CLOCK_UNTRUSTED);
  }

  @ParameterizedTest
  @ValueSource(longs = {8, -8, 86_400, -86_400})
  void a_joining_node_gets_the_key_ring(long othersAhead) {
    dispute(othersAhead);

    Caller node = certificate("n3", /* isMember= */ true);
    HttpInput unread = InMemoryMember.unavailable(HttpInput.class);
    Operation<MemberApi.Ring> ring =
        follower.member.peers.respond(PeerRoute.KEY_RING, unread).map(MemberApi.Ring.class::cast);
    assertThat(resultOf(follower.run(node, ring)).ring()).isPresent();
  }

  @Test
  void a_member_certificate_that_may_have_expired_is_good_only_for_joining() {
    dispute(86_400);

    Caller node = certificate("n3", /* isMember= */ true);
    assertFails(follower.run(node, follower.member.keys.list()), CLOCK_UNTRUSTED);
  }

  @ParameterizedTest
  @ValueSource(longs = {60, -60})
  void a_small_dispute_does_not_affect_a_distant_expiry(long othersAhead) {
    dispute(othersAhead);
    for (Caller caller : List.of(expiringToken, expiringCertificate)) {
      assertThat(resultOf(follower.run(caller, get("expiring"))).plaintext()).isPresent();
    }

    follower.await(follower.time.after(TTL.multipliedBy(2)));
    assertFails(follower.run(expiringToken, get("permanent")), AccessError.TOKEN_UNKNOWN);
    assertFails(follower.run(expiringCertificate, get("permanent")), ApiError.NOT_AUTHENTICATED);
    assertFails(follower.run(OPERATOR, get("expiring")), KvError.VALUE_UNKNOWN);
  }

  /** The times are in seconds, and everything expires at 3,600. */
  @ParameterizedTest
  @CsvSource({"3595, 8", "3605, -8", "3541, 60", "3659, -60", "0, 86400", "86400, -86400"})
  void an_expiry_that_the_clocks_disagree_on_is_not_decided(long ownTime, long othersAhead) {
    follower.await(follower.time.after(Duration.ofSeconds(ownTime)));
    dispute(othersAhead);

    assertFails(follower.run(expiringToken, get("permanent")), CLOCK_UNTRUSTED);
    assertFails(follower.run(expiringCertificate, get("permanent")), CLOCK_UNTRUSTED);
    assertFails(follower.run(OPERATOR, get("expiring")), CLOCK_UNTRUSTED);
    assertFails(
        follower.run(OPERATOR, reads.list(ValueFixtures.prefix(""), "", "", 10)), CLOCK_UNTRUSTED);
  }

  @Test
  void a_lagging_member_does_not_write_with_a_token_that_may_have_expired_after_a_renewal() {
    Operation<Done> write =
        Operation.proposing("test", Permission.OPERATOR, AccessFixtures.deny("app"));
    dispute(8);
    assertThat(resultOf(follower.run(expiringToken, write)).revision()).isPositive();
    follower.catchUp();

    follower.commitElsewhere(new TokenChange.Renew(Token.digestOf("expiring"), 0, 5000));

    assertFails(follower.run(expiringToken, write), CLOCK_UNTRUSTED);
  }

  private void dispute(long othersAhead) {
    Duration offset = Duration.ofSeconds(othersAhead);
    ClockComparison comparison = new ClockComparison(List.of(offset, offset), 0);
    follower.member.environment.clock().observe(comparison, follower.time.millis());
  }

  private Caller token(String secret, Duration ttl) {
    Lifetime lifetime = Lifetime.of(ttl.toMillis(), 0, 0, 0, /* renewable= */ true);
    TokenSpec spec =
        new TokenSpec(
            Identity.named("ops", true),
            ttl.isZero() ? Lifetime.UNLIMITED : lifetime,
            0,
            secret,
            ImmutableSortedMap.of(),
            Optional.empty());
    follower.commitElsewhere(
        AccessFixtures.create(Token.issue(Token.digestOf(secret), spec, Optional.empty(), 0)));
    return InMemoryMember.token(secret);
  }

  private static Caller certificate(String name, boolean isMember) {
    Caller.Certificate certificate = new Caller.Certificate(name, isMember, TTL.toMillis());
    return new Caller("10.0.0.7", Optional.of(certificate), Optional.empty());
  }

  private Operation<ValueWrites.Written> put(String name) {
    return writes.put(new Edit.Store(path(name), Condition.NONE, "", Bytes.utf8("value")));
  }

  private Operation<ValueReads.Value> get(String name) {
    return reads.get(path(name), ValueReads.LATEST);
  }

  private Operation<Optional<Done>> revokeSelf() {
    return follower.member.tokens.revoke(new TokenRef.Self());
  }
}
