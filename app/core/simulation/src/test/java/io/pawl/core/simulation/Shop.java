// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.KeyRange;
import io.pawl.core.Page;
import io.pawl.core.Pair;
import io.pawl.core.Row;
import io.pawl.core.Table;
import io.pawl.core.Transaction;
import io.pawl.core.Watch;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/// The application that the guides in docs/guides quote.
record Shop(Database database) {
  static final Table<UUID, Long> BALANCES = Table.of("balance", Codec.UUID, Codec.LONG);
  static final Table<UUID, Customer> CUSTOMERS =
      Table.of("customer", Codec.UUID, Codec.record(Customer.class));

  static final Table<String, UUID> BY_EMAIL =
      Table.of("customer-by-email", Codec.UTF_8, Codec.UUID);

  /// By customer and order number.
  static final Table<Pair<UUID, Long>, String> ORDERS =
      Table.of("order", Codec.pair(Codec.UUID, Codec.LONG), Codec.UTF_8);

  /// The balance after each deposit, by the id of its payment.
  static final Table<UUID, Long> RECEIPTS = Table.of("receipt", Codec.UUID, Codec.LONG);

  record Customer(String email, Optional<String> language) {}

  /// An earlier release called the `title` a `name`.
  record Product(String title) {}

  record StoredProduct(Optional<String> name, Optional<String> title) {}

  static final Codec<Product> PRODUCT =
      Codec.record(StoredProduct.class)
          .map(
              product -> new StoredProduct(Optional.of(product.title()), Optional.empty()),
              stored -> new Product(stored.title().or(stored::name).orElseThrow()));

  long withdraw(UUID customer, long amount) {
    return database.transact(tx -> {
      long balance = tx.get(BALANCES, customer).orElse(0L) - amount;
      checkArgument(balance >= 0, "Insufficient funds.");
      tx.put(BALANCES, customer, balance);
      return balance;
    });
  }

  long deposit(UUID payment, UUID customer, long amount) {
    return database.transact(tx -> {
      Optional<Long> receipt = tx.get(RECEIPTS, payment);
      if (receipt.isPresent()) {
        return receipt.get();
      }
      long balance = tx.get(BALANCES, customer).orElse(0L) + amount;
      tx.put(BALANCES, customer, balance);
      tx.put(RECEIPTS, payment, balance);
      return balance;
    });
  }

  void save(UUID id, Customer customer) {
    database.run(tx -> {
      tx.get(CUSTOMERS, id).ifPresent(old -> tx.remove(BY_EMAIL, old.email()));
      checkArgument(tx.get(BY_EMAIL, customer.email()).isEmpty(), "The address is taken.");
      tx.put(BY_EMAIL, customer.email(), id);
      tx.put(CUSTOMERS, id, customer);
    });
  }

  List<Row<Pair<UUID, Long>, String>> orders(UUID customer) {
    return database.read(view -> view.scan(ORDERS, KeyRange.withFirst(customer)));
  }

  List<Row<Pair<UUID, Long>, String>> latestOrders(UUID customer) {
    KeyRange<Long> newestFirst = KeyRange.<Long>all().descending();
    return database.read(
        view -> view.scan(ORDERS, KeyRange.withFirst(customer, newestFirst), 3).rows());
  }

  long totalBalance() {
    return database
        .withTimeout(Duration.ofMinutes(5))
        .read(view -> view.stream(BALANCES, KeyRange.all()).mapToLong(Row::value).sum());
  }

  CompletableFuture<Long> balance(UUID customer) {
    return database.async().read(view -> view.get(BALANCES, customer).orElse(0L));
  }

  Watch watchBalance(UUID customer, LongConsumer display) {
    return database.watch(view -> view.get(BALANCES, customer).orElse(0L), display::accept);
  }

  void close(UUID customer) throws AccountNotEmpty {
    database.run(tx -> {
      if (tx.get(BALANCES, customer).orElse(0L) != 0) {
        throw new AccountNotEmpty();
      }
      tx.remove(BALANCES, customer);
    });
  }

  static final class AccountNotEmpty extends Exception {
    private static final long serialVersionUID = 1L;
  }

  Page<Pair<UUID, Long>, String> ordersAfter(UUID customer, long lastSeen) {
    KeyRange<Long> numbers = KeyRange.<Long>all().after(lastSeen);
    return database.read(view -> view.scan(ORDERS, KeyRange.withFirst(customer, numbers), 20));
  }

  <K> void removeAll(Table<K, ?> table, KeyRange<K> range) {
    Optional<KeyRange<K>> remaining = Optional.of(range);
    while (remaining.isPresent()) {
      KeyRange<K> next = remaining.get();
      remaining = database.transact(tx -> removePage(tx, table, next));
    }
  }

  static <K> Optional<KeyRange<K>> removePage(
      Transaction tx, Table<K, ?> table, KeyRange<K> range) {
    Page<K, ?> page = tx.scan(table, range, 100);
    page.rows().forEach(row -> tx.remove(table, row.key()));
    return page.next();
  }
}
