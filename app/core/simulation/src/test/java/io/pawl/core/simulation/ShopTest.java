// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.Codec;
import io.pawl.core.KeyRange;
import io.pawl.core.Pair;
import io.pawl.core.Transaction;
import io.pawl.core.Watch;
import io.pawl.core.simulation.Shop.Customer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/// The guide's snippets do what the guide says.
final class ShopTest {
  private static final UUID ALICE = new UUID(0, 1);
  private static final UUID BOB = new UUID(0, 2);
  private static final UUID PAYMENT = new UUID(0, 3);

  @Test
  void a_repeated_deposit_counts_once_and_returns_its_first_result() {
    simulate((cluster, shop) -> {
      shop.deposit(PAYMENT, ALICE, 10);
      assertThat(shop.withdraw(ALICE, 3)).isEqualTo(7);

      assertThat(shop.deposit(PAYMENT, ALICE, 10)).isEqualTo(10);
      assertThatThrownBy(() -> shop.withdraw(ALICE, 8)).hasMessage("Insufficient funds.");
    });
  }

  @Test
  void an_address_is_taken_until_its_owner_changes_it() {
    Customer customer = new Customer("first@example.com", Optional.of("en"));
    simulate((cluster, shop) -> {
      shop.save(ALICE, customer);
      shop.save(ALICE, customer);
      assertThatThrownBy(() -> shop.save(BOB, customer)).hasMessage("The address is taken.");

      shop.save(ALICE, new Customer("second@example.com", Optional.of("en")));
      shop.save(BOB, customer);
    });
  }

  @Test
  void pages_and_batches_cover_the_orders_of_one_customer() {
    simulate((cluster, shop) -> {
      shop.database().run(ShopTest::putOrders);
      assertThat(shop.ordersAfter(ALICE, 148).rows())
          .map(row -> row.key().second())
          .containsExactly(149L, 150L);
      assertThat(shop.latestOrders(ALICE))
          .map(row -> row.key().second())
          .containsExactly(150L, 149L, 148L);

      shop.removeAll(Shop.ORDERS, KeyRange.withFirst(ALICE));

      assertThat(shop.orders(ALICE)).isEmpty();
      assertThat(shop.orders(BOB)).hasSize(1);
    });
  }

  @Test
  void a_total_a_watch_a_future_and_a_check_see_the_deposits() {
    simulate((cluster, shop) -> {
      List<Long> shown = new ArrayList<>();
      try (Watch watch = shop.watchBalance(ALICE, shown::add)) {
        shop.deposit(PAYMENT, ALICE, 10);
        shop.deposit(BOB, BOB, 5);
        cluster.await(cluster.after(Duration.ofSeconds(1)));
        assertThat(watch.failure()).isEmpty();
      }

      assertThat(shown).isSorted().endsWith(10L);
      assertThat(shop.totalBalance()).isEqualTo(15);
      assertThat(cluster.await(shop.balance(BOB))).isEqualTo(5);
      assertThatThrownBy(() -> shop.close(ALICE)).isInstanceOf(Shop.AccountNotEmpty.class);
    });
  }

  @Test
  void releases_before_and_after_a_renaming_read_each_others_rows() {
    record Before(String name) {}
    Codec<Before> before = Codec.record(Before.class);
    Shop.Product tea = new Shop.Product("tea");

    assertThat(Shop.PRODUCT.decode(before.encode(new Before("tea")))).isEqualTo(tea);
    assertThat(before.decode(Shop.PRODUCT.encode(tea))).isEqualTo(new Before("tea"));
    assertThat(Shop.PRODUCT.decode(Codec.record(Shop.Product.class).encode(tea))).isEqualTo(tea);
  }

  private static void putOrders(Transaction tx) {
    for (long number = 1; number <= 150; number++) {
      tx.put(Shop.ORDERS, Pair.of(ALICE, number), "tea");
    }
    tx.put(Shop.ORDERS, Pair.of(BOB, 1L), "coffee");
  }

  private static void simulate(BiConsumer<SimulatedCluster, Shop> test) {
    Simulation.of(1)
        .drive(
            new Scenario<>(0, List.of(new Scenario.Step<>(List.of(), "the test"))),
            (cluster, action) -> test.accept(cluster, new Shop(cluster.database())));
  }
}
