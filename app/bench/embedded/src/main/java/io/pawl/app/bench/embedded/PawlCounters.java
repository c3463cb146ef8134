// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.KekSource;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.core.Table;
import io.pawl.core.View;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;

/** Keeps the rows in a node inside this process, with the default settings. */
final class PawlCounters implements Counters {
  static final Table<String, byte[]> COUNTERS = Table.of("count", Codec.UTF_8, Codec.BYTES);

  private final Node node;
  private final Database database;

  /** Starts a member of a cluster, or a standalone node if the settings name no peers. */
  PawlCounters(Properties settings) {
    node = (settings.containsKey("peers") ? member(settings) : storage(settings)).start();
    node.awaitReady(Duration.ofMinutes(5));
    database = node.database();
  }

  /** Generates the KEK, creates the database on the first member, and returns the database's ID. */
  static String create(Properties settings) {
    KekSource.generate(Path.of(settings.getProperty("kek")));
    return storage(settings).create();
  }

  /** Restores a backup into an empty data directory, and returns the database's ID. */
  static String restore(Properties settings) {
    return storage(settings).restore(Path.of(settings.getProperty("backup")));
  }

  private static NodeBuilder member(Properties settings) {
    return storage(settings)
        .database(settings.getProperty("database"))
        .listen(settings.getProperty("raft"), settings.getProperty("http"))
        .peers(settings.getProperty("peers").split(",", -1))
        .tls(
            Path.of(settings.getProperty("certificate")),
            Path.of(settings.getProperty("key")),
            Path.of(settings.getProperty("ca")));
  }

  private static NodeBuilder storage(Properties settings) {
    return Node.builder()
        .name(settings.getProperty("name"))
        .data(Path.of(settings.getProperty("data")))
        .store(settings.getProperty("engine"))
        .kek(KekSource.file(Path.of(settings.getProperty("kek"))));
  }

  Node node() {
    return node;
  }

  Database database() {
    return database;
  }

  @Override
  public CompletableFuture<Long> read(int row) {
    return database.read(view -> countOf(row, view));
  }

  @Override
  public CompletableFuture<Long> readStale(int row) {
    return database.readStale(view -> countOf(row, view));
  }

  @Override
  public CompletableFuture<Void> write(int row, long count) {
    return database.run(tx -> tx.put(COUNTERS, Rows.key(row), Rows.encode(row, count)));
  }

  @Override
  public CompletableFuture<Void> add(List<Integer> rows) {
    return database.run(
        tx -> rows.forEach(row -> tx.put(COUNTERS, Rows.key(row), Rows.encode(row, 0))));
  }

  @Override
  public CompletableFuture<Long> increment(int row) {
    return database.transact(
        tx -> {
          long count = countOf(row, tx) + 1;
          tx.put(COUNTERS, Rows.key(row), Rows.encode(row, count));
          return count;
        });
  }

  private static long countOf(int row, View view) {
    return Rows.decode(row, view.get(COUNTERS, Rows.key(row)).orElseThrow());
  }

  @Override
  public boolean isLeader() {
    return node.metrics().isLeader();
  }

  @Override
  public void close() {
    node.close();
  }
}
