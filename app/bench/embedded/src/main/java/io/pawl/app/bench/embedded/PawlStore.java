// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.KekSource;
import io.pawl.core.KeyRange;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.core.Row;
import io.pawl.core.Table;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A Pawl node inside this process, with its default settings, except that `cacheMb` sets the size
/// of its cache.
final class PawlStore implements Store {
  static final Table<String, byte[]> RECORDS = Table.of(TABLE, Codec.UTF_8, Codec.BYTES);

  private final Node node;
  private final Database database;

  /// Starts a member of a cluster, or a standalone node if the settings name no peers.
  PawlStore(Settings settings) {
    NodeBuilder builder = settings.has("peers") ? member(settings) : storage(settings);
    if (settings.has("cacheMb")) {
      builder.maxCacheSize(Long.parseLong(settings.text("cacheMb")) << 20);
    }
    node = builder.start();
    node.awaitReady(Duration.ofMinutes(5));
    database = node.database();
  }

  /// Generates the KEK, creates the database on the first member, and returns the database's ID.
  static String create(Settings settings) {
    KekSource.generate(settings.path("kek"));
    return storage(settings).create();
  }

  /// Restores a backup into an empty data directory, and returns the database's ID.
  static String restore(Settings settings) {
    return storage(settings).restore(settings.path("backup"));
  }

  private static NodeBuilder member(Settings settings) {
    return storage(settings)
        .database(settings.text("database"))
        .listen(settings.text("raft"), settings.text("http"))
        .peers(settings.list("peers").toArray(String[]::new))
        .tls(settings.path("certificate"), settings.path("key"), settings.path("ca"));
  }

  private static NodeBuilder storage(Settings settings) {
    return Node.builder()
        .name(settings.text("name"))
        .data(settings.path("data"))
        .store(settings.text("engine"))
        .kek(KekSource.file(settings.path("kek")));
  }

  Node node() {
    return node;
  }

  Database database() {
    return node.database();
  }

  @Override
  public Optional<byte[]> get(String key) {
    return database.read(view -> view.get(RECORDS, key));
  }

  @Override
  public Optional<byte[]> getStale(String key) {
    return database.readStale(view -> view.get(RECORDS, key));
  }

  @Override
  public List<byte[]> scan(String from, int limit) {
    KeyRange<String> range = KeyRange.<String>all().from(from);
    return database.read(view -> view.scan(RECORDS, range, limit)).rows().stream()
        .map(Row::value)
        .toList();
  }

  @Override
  public void put(Map<String, byte[]> records) {
    database.run(tx -> records.forEach((key, record) -> tx.put(RECORDS, key, record)));
  }

  @Override
  public void update(String key, byte[] fields) {
    database.run(
        tx -> tx.put(RECORDS, key, Records.merge(tx.get(RECORDS, key).orElseThrow(), fields)));
  }

  @Override
  public void rekey() {
    database.keys().rekey();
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
