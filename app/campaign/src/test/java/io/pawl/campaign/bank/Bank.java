// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.bank;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.KeyRange;
import io.pawl.core.Page;
import io.pawl.core.Pair;
import io.pawl.core.Table;
import io.pawl.core.Transaction;
import io.pawl.core.View;
import io.pawl.core.Watch;
import io.pawl.core.internal.protocol.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/// The bank's tables and transactions.
public final class Bank {
  /// How far an account may be overdrawn. Every account starts at zero.
  public static final long CREDIT_LIMIT = 100;

  private static final Table<String, Long> BALANCES = Table.of("balance", Codec.UTF_8, Codec.LONG);

  /// Each run of a transfer's function has its own receipt, so a second commit adds a second row.
  private static final Table<String, Transfer> LEDGER =
      Table.of(
          "ledger",
          Codec.UTF_8,
          Codec.UTF_8.map(Json::write, json -> Json.read(json, Transfer.class)));

  private static final Table<String, String> EMAILS = Table.of("email", Codec.UTF_8, Codec.UTF_8);

  /// Its keys also name the customer, so only protection from phantoms keeps an email unique.
  private static final Table<Pair<String, String>, String> BY_EMAIL =
      Table.of("by-email", Codec.pair(Codec.UTF_8, Codec.UTF_8), Codec.UTF_8);

  /// Gives other transactions time to commit between two reads.
  static final Duration THINK_TIME = Duration.ofMillis(10);

  private final Database database;
  private final Watch watch;
  private volatile Watched watched = new Watched(List.of(), 0, false);

  public record Transfer(String id, String from, String to, long amount, long timeoutMillis) {}

  public record Entry(String receipt, Transfer transfer) {}

  public record Account(String name, long balance) {}

  /// All accounts, and some or all entries of the ledger.
  public record Statement(List<Account> accounts, List<Entry> entries) {}

  /// What a member's watch has last seen.
  ///
  /// @param entries the length of the ledger
  /// @param hasGoneBack whether any result has had fewer entries than the one before it
  public record Watched(List<Account> accounts, long entries, boolean hasGoneBack) {}

  public record Customer(String name, String email) {}

  /// The customers according to their table, and according to its index.
  public record Customers(List<Customer> table, List<Customer> index) {}

  /// A request would break one of the bank's rules.
  public static final class Declined extends Exception {
    /// The HTTP status, which none of Pawl's errors has.
    public static final int STATUS = 402;

    private static final long serialVersionUID = 1;
  }

  Bank(Database database) {
    this.database = database;
    this.watch =
        database.watch(
            view -> new Watched(accounts(view), view.count(LEDGER, KeyRange.all()), false),
            this::onWatched);
  }

  private void onWatched(Watched next) {
    boolean hasGoneBack = watched.hasGoneBack() || next.entries() < watched.entries();
    watched = new Watched(next.accounts(), next.entries(), hasGoneBack);
  }

  /// Fails if the watch has ended.
  CompletableFuture<Watched> watched() {
    return watch
        .failure()
        .map(CompletableFuture::<Watched>failedFuture)
        .orElse(completedFuture(watched));
  }

  /// Checks the credit limit last, so that a declined transfer has writes to discard.
  CompletableFuture<Entry> transfer(Transfer transfer) {
    return database
        .withTimeout(Duration.ofMillis(transfer.timeoutMillis()))
        .async()
        .transact(tx -> {
          String receipt = UUID.randomUUID().toString();
          tx.put(LEDGER, receipt, transfer);
          tx.put(BALANCES, transfer.from(), balance(tx, transfer.from()) - transfer.amount());
          tx.put(BALANCES, transfer.to(), balance(tx, transfer.to()) + transfer.amount());
          if (balance(tx, transfer.from()) < -CREDIT_LIMIT) {
            throw new Declined();
          }
          return new Entry(receipt, transfer);
        });
  }

  private static long balance(Transaction tx, String account) {
    return tx.get(BALANCES, account).orElse(0L);
  }

  /// Reads the accounts, and the entries whose receipts start with a prefix.
  CompletableFuture<Statement> statement(String prefix) {
    return database
        .async()
        .read(view ->
            new Statement(
                accounts(view),
                view.scan(LEDGER, KeyRange.prefix(prefix)).stream()
                    .map(row -> new Entry(row.key(), row.value()))
                    .toList()));
  }

  private static List<Account> accounts(View view) throws InterruptedException {
    List<Account> accounts = new ArrayList<>();
    Optional<KeyRange<String>> rest = Optional.of(KeyRange.all());
    while (rest.isPresent()) {
      Thread.sleep(THINK_TIME.toMillis());
      Page<String, Long> page = view.scan(BALANCES, rest.get(), 1);
      page.rows().forEach(row -> accounts.add(new Account(row.key(), row.value())));
      rest = page.next();
    }
    return accounts;
  }

  /// Adds a customer or changes their email, unless the email is taken.
  CompletableFuture<Void> save(Customer customer) {
    return database
        .async()
        .run(tx -> {
          if (!tx.scan(BY_EMAIL, KeyRange.withFirst(customer.email())).isEmpty()) {
            throw new Declined();
          }
          tx.get(EMAILS, customer.name())
              .ifPresent(old -> tx.remove(BY_EMAIL, new Pair<>(old, customer.name())));
          tx.put(EMAILS, customer.name(), customer.email());
          tx.put(BY_EMAIL, new Pair<>(customer.email(), customer.name()), "");
        });
  }

  CompletableFuture<Customers> customers() {
    return database
        .async()
        .transact(tx ->
            new Customers(
                tx.scan(EMAILS, KeyRange.all()).stream()
                    .map(row -> new Customer(row.key(), row.value()))
                    .toList(),
                tx.scan(BY_EMAIL, KeyRange.all()).stream()
                    .map(row -> new Customer(row.key().second(), row.key().first()))
                    .toList()));
  }
}
