// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.bank;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Sets;
import com.google.common.util.concurrent.RateLimiter;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.campaign.check.Workload;
import io.pawl.core.harness.Attempt;
import io.pawl.core.harness.Background;
import io.pawl.core.harness.MemberClient;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.ports.testkit.Deadline;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ThreadLocalRandom;

/// The bank's clients move money between a few accounts. Every read sees the same total. A transfer
/// takes effect exactly once if it was acknowledged, never if it has failed, and at most once if
/// its outcome is unknown. Each member's watch sees that total too, and ends with the whole ledger.
public final class Transfers implements Workload {
  private static final int ACCOUNTS = 4;
  private static final int READS_PER_SECOND = 5;

  /// Some expire in the middle of a healthy commit, and some outlast an election.
  private static final ImmutableList<Integer> TIMEOUT_MILLIS =
      ImmutableList.of(10, 30, 100, 300, 2000, 15_000, 15_000);

  /// How much longer than its timeout a client waits for the outcome of a transfer.
  private static final Duration RESPONSE_TIME = Duration.ofSeconds(3);

  /// About how long a statement takes to read all accounts.
  private static final Duration READ_TIME = Bank.THINK_TIME.multipliedBy(ACCOUNTS);

  private final Deque<Bank.Entry> acknowledged = new ConcurrentLinkedDeque<>();
  private final Set<Bank.Transfer> failed = ConcurrentHashMap.newKeySet();

  /// Two transfers race. Reads continue meanwhile, because a member that cannot commit might serve
  /// them stale.
  ///
  /// The transfers start at a random point of the first read. If they started with it, a fast
  /// machine would commit them before the read reached its first account, and few reads would
  /// overlap a commit.
  @Override
  @SuppressWarnings("DistinctVarargsChecker") // Each call starts another transfer.
  public void step(MemberClient member) {
    Duration delay = Duration.ofNanos(ThreadLocalRandom.current().nextLong(READ_TIME.toNanos()));
    CompletableFuture<Void> transfers =
        CompletableFuture.allOf(
            Background.run("transfer", () -> transferAfter(delay, member)),
            Background.run("transfer", () -> transferAfter(delay, member)));
    RateLimiter pace = RateLimiter.create(READS_PER_SECOND);
    do {
      pace.acquire();
      read(member);
    } while (!transfers.isDone());
    transfers.join();
  }

  private void transferAfter(Duration delay, MemberClient member) {
    Uninterruptibles.sleepUninterruptibly(delay);
    Bank.Transfer transfer = newTransfer(ThreadLocalRandom.current());
    Attempt response =
        member
            .withTimeout(RESPONSE_TIME.plusMillis(transfer.timeoutMillis()))
            .attempt("POST", "/transfers", Json.write(transfer));
    if (!response.isUnavailable() && response.status() != Bank.Declined.STATUS) {
      acknowledged.add(response.as(Bank.Entry.class));
    } else if (!isOutcomeUnknown(response)) {
      failed.add(transfer);
    }
  }

  private static Bank.Transfer newTransfer(Random random) {
    return new Bank.Transfer(
        UUID.randomUUID().toString(),
        SECRET + random.nextInt(ACCOUNTS),
        SECRET + random.nextInt(ACCOUNTS),
        random.nextLong(1, Bank.CREDIT_LIMIT),
        TIMEOUT_MILLIS.get(random.nextInt(TIMEOUT_MILLIS.size())));
  }

  private static boolean isOutcomeUnknown(Attempt response) {
    return response.status() == 0 || response.body().contains("\"sentinel\":\"OUTCOME_UNKNOWN\"");
  }

  private void read(MemberClient member) {
    Bank.Entry latest = acknowledged.peekLast();
    if (latest == null) {
      return;
    }
    Attempt response = member.attempt("POST", "/statement", latest.receipt());
    if (!response.isUnavailable()) {
      check(response.as(Bank.Statement.class), Set.of(latest), member);
    }
    Attempt watched = member.attempt("GET", "/watched", "");
    if (!watched.isUnavailable()) {
      check(watched.as(Bank.Watched.class), member);
    }
  }

  private static void check(Bank.Watched watched, MemberClient member) {
    assertThat(watched.accounts().stream().mapToLong(Bank.Account::balance).sum())
        .as("The total of the balances that %s has watched: %s", member, watched.accounts())
        .isZero();
    assertThat(watched.hasGoneBack()).as("The watch of %s has gone back", member).isFalse();
  }

  private static void check(
      Bank.Statement statement, Set<Bank.Entry> expected, MemberClient member) {
    assertThat(statement.accounts().stream().mapToLong(Bank.Account::balance).sum())
        .as("The total of the balances on %s: %s", member, statement.accounts())
        .isZero();
    assertThat(Sets.difference(expected, Set.copyOf(statement.entries())))
        .as("Acknowledged transfers that are missing on %s", member)
        .isEmpty();
  }

  @Override
  public void verify(List<MemberClient> members) {
    for (MemberClient member : members) {
      Bank.Statement statement =
          member.sendUntilServed("POST", "/statement", "").as(Bank.Statement.class);
      check(statement, Set.copyOf(acknowledged), member);
      List<Bank.Transfer> applied = statement.entries().stream().map(Bank.Entry::transfer).toList();
      assertThat(HashMultiset.create(applied).entrySet())
          .as("Transfers that took effect more than once on %s", member)
          .filteredOn(it -> it.getCount() > 1)
          .isEmpty();
      assertThat(applied)
          .as("Failed transfers that took effect on %s", member)
          .filteredOn(failed::contains)
          .isEmpty();
      assertThat(statement.accounts())
          .as("The balances according to the ledger of %s", member)
          .isEqualTo(accountsAfter(applied));
      Deadline.await(
          () -> "the watch of %s has seen the whole ledger".formatted(member),
          () -> watchedOn(member).entries() >= applied.size());
    }
  }

  private static Bank.Watched watchedOn(MemberClient member) {
    Bank.Watched watched = member.sendUntilServed("GET", "/watched", "").as(Bank.Watched.class);
    check(watched, member);
    return watched;
  }

  private static List<Bank.Account> accountsAfter(List<Bank.Transfer> transfers) {
    Map<String, Long> balances = new TreeMap<>();
    for (Bank.Transfer transfer : transfers) {
      balances.merge(transfer.from(), -transfer.amount(), Long::sum);
      balances.merge(transfer.to(), transfer.amount(), Long::sum);
    }
    return balances.entrySet().stream()
        .map(it -> new Bank.Account(it.getKey(), it.getValue()))
        .toList();
  }

  /// Failures do not count, because a member that cannot commit must not appear to serve.
  @Override
  public long operations() {
    return acknowledged.size();
  }
}
