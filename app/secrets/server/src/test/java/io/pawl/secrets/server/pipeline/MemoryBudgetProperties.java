// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.server.pipeline.MemoryBudget.Lease;
import io.pawl.secrets.server.state.policy.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

final class MemoryBudgetProperties {
  private static final int CAPACITY = 8000;

  /** The largest lease that every kind of account is charged for in full. */
  private static final int MAX_SIZE = CAPACITY / 32;

  private static final Account OPERATOR = Account.of(Principal.client("ops", true));

  @Property
  void the_leases_never_exceed_the_capacity_and_releasing_them_restores_it(
      @ForAll @Size(min = 1) List<@IntRange(min = 1, max = MAX_SIZE) Integer> sizes) {
    MemoryBudget budget = new MemoryBudget(CAPACITY);
    IntFunction<Account> everyone =
        i ->
            i % 3 == 0
                ? Account.anonymous("host" + i)
                : Account.of(Principal.client("name" + i, i % 3 == 1));
    List<Lease> leases = new ArrayList<>();

    long granted = flood(budget, everyone, sizes, leases);
    leases.forEach(Lease::release);

    assertThat(granted).isPositive().isLessThanOrEqualTo(CAPACITY);
    assertThat(flood(budget, everyone, sizes, leases)).isEqualTo(granted);
  }

  @Property
  void one_flooding_client_leaves_room_for_any_request_of_another(
      @ForAll @Size(min = 1) List<@IntRange(min = 1, max = MAX_SIZE) Integer> sizes,
      @ForAll @IntRange(min = 1) int request) {
    MemoryBudget budget = new MemoryBudget(CAPACITY);
    flood(budget, i -> Account.anonymous("host" + i), sizes, new ArrayList<>());
    flood(budget, i -> client("flood"), sizes, new ArrayList<>());

    assertThat(budget.open(client("app")).tryResize(request)).isTrue();
  }

  @Property
  void no_number_of_clients_can_take_the_reserve_of_the_operators(
      @ForAll @Size(min = 1) List<@IntRange(min = 1, max = MAX_SIZE) Integer> sizes) {
    MemoryBudget budget = new MemoryBudget(CAPACITY);
    flood(budget, i -> client("flood" + i), sizes, new ArrayList<>());

    assertThat(budget.open(OPERATOR).tryResize(CAPACITY / 16)).isTrue();
  }

  private static Account client(String name) {
    return Account.of(Principal.client(name, false));
  }

  /** Asks for far more than the capacity, and returns how much was granted. */
  private static long flood(
      MemoryBudget budget, IntFunction<Account> accounts, List<Integer> sizes, List<Lease> leases) {
    long granted = 0;
    for (int i = 0, asked = 0; asked < 4 * CAPACITY; i++) {
      int size = sizes.get(i % sizes.size());
      Lease lease = budget.open(accounts.apply(i));
      leases.add(lease);
      asked += size;
      granted += lease.tryResize(size) ? size : 0;
    }
    return granted;
  }
}
