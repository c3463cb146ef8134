// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.Queues;
import io.pawl.campaign.check.Workload;
import io.pawl.core.harness.Attempt;
import io.pawl.core.harness.MemberClient;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.secrets.api.AccessApi;
import io.pawl.secrets.api.AccessApi.CreateTokenResponse;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/** Clients create and revoke tokens. A token works on every member until it is revoked. */
public final class LiveTokens implements Workload {
  /** Once there are this many live tokens, clients revoke the oldest ones. */
  static final int MAX_LIVE = 20;

  private static final String REQUEST =
      Json.write(
          new AccessApi.CreateTokenRequest(
              "app", false, Optional.of(TTL.toSeconds()), Optional.empty()));

  private final Queue<CreateTokenResponse> live = new ConcurrentLinkedQueue<>();
  private final Queue<CreateTokenResponse> revoked =
      Queues.synchronizedQueue(EvictingQueue.create(MAX_LIVE));

  private final AtomicLong operations = new AtomicLong();

  @Override
  public void step(MemberClient member) {
    if (live.size() < MAX_LIVE) {
      create(member);
    } else {
      revoke(member, live.remove());
    }
  }

  private void create(MemberClient member) {
    Attempt response = member.attempt("POST", "/v1/tokens", REQUEST);
    if (!response.isUnavailable()) {
      live.add(response.as(CreateTokenResponse.class));
      operations.incrementAndGet();
    }
  }

  /** Uses the token one last time, so that none is revoked without having been checked. */
  private void revoke(MemberClient member, CreateTokenResponse token) {
    if (!member.attempt("GET", "/v1/revision", "", "X-Vault-Token", token.token()).isSuccess()) {
      live.add(token); // The next check finds out whether the member or the token is at fault.
    } else if (member.attempt("DELETE", "/v1/tokens/" + token.id(), "").isSuccess()) {
      revoked.add(token);
      operations.incrementAndGet();
    }
  }

  @Override
  public void verify(List<MemberClient> members) {
    for (MemberClient member : members) {
      assertThat(live)
          .as("Live tokens that %s rejects", member)
          .filteredOn(token -> !accepts(member, token))
          .isEmpty();
      assertThat(revoked)
          .as("Revoked tokens that %s accepts", member)
          .filteredOn(token -> accepts(member, token))
          .isEmpty();
    }
  }

  private static boolean accepts(MemberClient member, CreateTokenResponse token) {
    return member
        .sendUntilServed("GET", "/v1/revision", "", "X-Vault-Token", token.token())
        .isSuccess();
  }

  @Override
  public long operations() {
    return operations.get();
  }
}
