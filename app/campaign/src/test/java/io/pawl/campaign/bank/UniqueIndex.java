// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.bank;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.campaign.check.Workload;
import io.pawl.core.harness.Attempt;
import io.pawl.core.harness.Background;
import io.pawl.core.harness.MemberClient;
import io.pawl.core.internal.protocol.json.Json;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/// The bank's customers compete for the same email. In every read, no two of them have the same
/// one, and the index matches its table.
public final class UniqueIndex implements Workload {
  /// Few enough that even a short round changes an email.
  private static final int CUSTOMERS = 5;

  private final AtomicLong saved = new AtomicLong();

  /// The clients of all members ask for this email, until one of them learns that it is taken.
  private final AtomicLong contested = new AtomicLong();

  @Override
  public void step(MemberClient member) {
    long email = contested.get();
    Background.forEach(
        ThreadLocalRandom.current().ints(2, 0, CUSTOMERS).boxed().toList(),
        customer -> claim(member, customer, email));
    Attempt response = member.attempt("GET", "/customers", "");
    if (!response.isUnavailable()) {
      check(response, member);
    }
  }

  private void claim(MemberClient member, int customer, long email) {
    String request =
        Json.write(new Bank.Customer(SECRET + customer, SECRET + email + "@example.com"));
    Attempt response = member.attempt("POST", "/customers", request);
    if (response.isUnavailable()) {
      return;
    }
    contested.compareAndSet(email, email + 1);
    if (response.isSuccess()) {
      saved.incrementAndGet();
    } else {
      assertThat(response.status())
          .as("Saving a customer: %s", response)
          .isEqualTo(Bank.Declined.STATUS);
    }
  }

  @Override
  public void verify(List<MemberClient> members) {
    members.forEach(member -> check(member.sendUntilServed("GET", "/customers", ""), member));
  }

  private static void check(Attempt response, MemberClient member) {
    Bank.Customers customers = response.as(Bank.Customers.class);
    assertThat(customers.table())
        .map(Bank.Customer::email)
        .as("The unique emails on %s", member)
        .doesNotHaveDuplicates();
    assertThat(customers.index())
        .as("The index on %s", member)
        .containsExactlyInAnyOrderElementsOf(customers.table());
  }

  @Override
  public long operations() {
    return saved.get();
  }
}
