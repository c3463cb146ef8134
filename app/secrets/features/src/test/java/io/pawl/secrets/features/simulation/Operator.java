// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.simulation;

import static io.pawl.core.simulation.Incident.MAX_CLOCK_SKEW;

import com.google.common.collect.ImmutableSortedMap;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.Result.Done;
import io.pawl.secrets.api.Level;
import io.pawl.secrets.features.kv.state.KvMounts;
import io.pawl.secrets.server.InMemoryMember;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.service.access.AccessService.Changed;
import io.pawl.secrets.server.service.access.Grant;
import io.pawl.secrets.server.service.access.TokenRef;
import io.pawl.secrets.server.service.access.TokenRequest;
import io.pawl.secrets.server.service.access.TokenService;
import io.pawl.secrets.server.state.policy.Identity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/** Rotates keys, hands out credentials, and revokes them while they are in use. */
final class Operator {
  /** The principal of all tokens. It may write the values under {@link #PREFIX}. */
  private static final String PRINCIPAL = "app";

  private static final Identity IDENTITY = Identity.named(PRINCIPAL, false);

  private static final TokenRequest CHILD =
      new TokenRequest(
          IDENTITY.policies(), false, false, 0, 0, 0, false, 0, "", ImmutableSortedMap.of());

  static final String PREFIX = PRINCIPAL + "/";

  private static final Duration MAX_PAUSE = Duration.ofMillis(500);
  private static final Duration TOKEN_TTL = Duration.ofMillis(300);

  private final World world;
  private final Client client;
  private final List<Credential> issued = new ArrayList<>();

  private CompletableFuture<Credential> next = new CompletableFuture<>();

  /** Never revoked, so that the workload always makes progress. */
  private final Credential owner = new Credential("owner", InMemoryMember.certificate(PRINCIPAL));

  Operator(World world, Client client) {
    this.world = world;
    this.client = client;
  }

  /** Grants {@link #PRINCIPAL} its access. */
  CompletableFuture<Done> setUp() {
    return client.callAsOperator(
        member ->
            member
                .access
                .allow("app:" + PRINCIPAL, Grant.of(Level.WRITE, KvMounts.DEFAULT, PREFIX))
                .map(Changed::write));
  }

  CompletableFuture<Void> runWhile(BooleanSupplier condition) {
    List<Supplier<CompletableFuture<Void>>> grants =
        List.of(
            this::issueAndRevokeToken,
            this::issueChildAndRevokeParent,
            this::allowAndDenyPrincipal,
            this::issueExpiringToken);
    return CompletableFuture.allOf(
        world.repeat(condition, MAX_PAUSE, () -> world.pick(grants).get()),
        world.repeat(condition, MAX_PAUSE, this::rotateKey));
  }

  /** Often the latest credential, even if it has been revoked. */
  Credential pickCredential() {
    return issued.isEmpty() || world.oneIn(2) ? owner : issued.get(issued.size() - 1);
  }

  /** Completes at the moment that the next credential is issued. */
  CompletableFuture<Credential> nextCredential() {
    return next;
  }

  private void handOut(Credential credential) {
    issued.add(credential);
    CompletableFuture<Credential> awaited = next;
    next = new CompletableFuture<>();
    awaited.complete(credential);
  }

  /**
   * Each rotation makes all processes register new epochs at about the same time. It is not
   * retried, because no member can confirm it once an incident has retired its key.
   */
  private CompletableFuture<Void> rotateKey() {
    return client
        .tryAsOperator(member -> member.rotate(Purpose.STORAGE))
        .thenAccept(
            response ->
                response
                    .map(KeyApi.RotateResponse.class::cast)
                    .ifPresent(it -> world.record(Event.KEY_ROTATED, it.key())));
  }

  private CompletableFuture<Void> issueAndRevokeToken() {
    return client
        .callAsOperator(member -> member.tokens.create(PRINCIPAL, false, Set.of(), 0))
        .thenCompose(
            token ->
                issueThenRevoke(credentialOf(token), revocationOf(token), Event.TOKEN_REVOKED));
  }

  private CompletableFuture<Void> issueChildAndRevokeParent() {
    return client
        .callAsOperator(member -> member.tokens.create("issuer", true, Set.of(), 0))
        .thenCompose(
            parent ->
                client
                    .callUntilAvailable(
                        InMemoryMember.token(parent.secret()),
                        member -> member.tokens.derive(CHILD))
                    .thenCompose(
                        child ->
                            issueThenRevoke(
                                credentialOf(child), revocationOf(parent), Event.PARENT_REVOKED)));
  }

  private static Credential credentialOf(TokenService.Issued token) {
    return new Credential(token.token().accessor(), InMemoryMember.token(token.secret()));
  }

  private static Function<InMemoryMember, Operation<Done>> revocationOf(TokenService.Issued token) {
    TokenRef ref = new TokenRef.ByAccessor(token.token().accessor());
    return member -> member.tokens.revoke(ref).map(Optional::orElseThrow);
  }

  private CompletableFuture<Void> allowAndDenyPrincipal() {
    String name = "guest" + issued.size();
    return client
        .callAsOperator(
            member ->
                member.access.allow("app:" + name, Grant.of(Level.WRITE, KvMounts.DEFAULT, PREFIX)))
        .thenCompose(
            allowed ->
                issueThenRevoke(
                    new Credential(name, InMemoryMember.certificate(name)),
                    member -> member.access.deny(name).map(Changed::write),
                    Event.PRINCIPAL_DENIED));
  }

  /** Hands out a credential, and revokes it shortly afterwards. */
  private CompletableFuture<Void> issueThenRevoke(
      Credential credential, Function<InMemoryMember, Operation<Done>> revocation, Event event) {
    handOut(credential);
    return world
        .time()
        .after(world.upTo(MAX_PAUSE))
        .thenCompose(
            elapsed -> {
              Duration start = world.now();
              return client
                  .callAsOperator(revocation)
                  .thenAccept(
                      done -> {
                        credential.endsBetween(start, world.now());
                        credential.revokedIn(done.revision());
                        world.record(event, credential + " " + done);
                      });
            });
  }

  /** The issuing member's clock sets the expiry, and each serving member's clock judges it. */
  private CompletableFuture<Void> issueExpiringToken() {
    Duration tolerance = MAX_CLOCK_SKEW.multipliedBy(2);
    Duration earliestExpiry = world.now().plus(TOKEN_TTL).minus(tolerance);
    return client
        .callAsOperator(
            member -> member.tokens.create(PRINCIPAL, false, Set.of(), TOKEN_TTL.toMillis()))
        .thenAccept(
            token -> {
              Credential credential = credentialOf(token);
              credential.endsBetween(earliestExpiry, world.now().plus(TOKEN_TTL).plus(tolerance));
              handOut(credential);
              world.record(Event.EXPIRING_TOKEN_ISSUED, credential);
            });
  }
}
