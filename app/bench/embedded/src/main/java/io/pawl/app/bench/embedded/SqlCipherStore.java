// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ThreadLocalRandom;
import org.sqlite.JDBC;
import org.sqlite.mc.SQLiteMCSqlCipherConfig;

/// SQLite with the encryption of SQLCipher 4, as the library SQLite3 Multiple Ciphers implements
/// it.
///
/// All threads share one connection, so a read waits for a commit in progress. The setting
/// `readers` adds that many connections for reads. Each decrypts into a cache of its own, which
/// every commit invalidates, so neither arrangement is always the faster one. With the default
/// settings, the cache has 2 MB, and each write is a transaction with a rollback journal.
final class SqlCipherStore implements Store {
  private final Session writer;
  private final List<Session> readers = new ArrayList<>();
  private final Optional<GroupCommit> groupCommit;

  SqlCipherStore(Settings settings) throws IOException, SQLException {
    Path file = Files.createDirectories(settings.path("data")).resolve("records.db");
    int readerCount = settings.has("readers") ? Integer.parseInt(settings.text("readers")) : 0;
    List<String> pragmas =
        settings.keepsDefaults()
            ? List.of()
            : List.of(
                "journal_mode = WAL",
                "synchronous = FULL",
                "cache_size = " + -1024 * Settings.CACHE_MB / (1 + readerCount));
    writer = new Session(file, pragmas);
    while (readers.size() < readerCount) {
      readers.add(new Session(file, pragmas));
    }
    groupCommit =
        settings.keepsDefaults() ? Optional.empty() : Optional.of(new GroupCommit(writer::commit));
  }

  private Session reader() {
    return readers.isEmpty()
        ? writer
        : readers.get(ThreadLocalRandom.current().nextInt(readers.size()));
  }

  @Override
  public Optional<byte[]> get(String key) throws SQLException {
    return reader().get(key);
  }

  @Override
  public List<byte[]> scan(String from, int limit) throws SQLException {
    return reader().scan(from, limit);
  }

  @Override
  public void put(Map<String, byte[]> batch) throws Exception {
    write(() -> {
      for (Map.Entry<String, byte[]> record : batch.entrySet()) {
        writer.upsert(record.getKey(), record.getValue());
      }
    });
  }

  @Override
  public void update(String key, byte[] fields) throws Exception {
    write(() -> writer.upsert(key, Records.merge(writer.get(key).orElseThrow(), fields)));
  }

  private void write(GroupCommit.Write write) throws Exception {
    if (groupCommit.isPresent()) {
      groupCommit.get().submit(write);
    } else {
      writer.commit(List.of(write));
    }
  }

  @Override
  public void close() {
    groupCommit.ifPresent(GroupCommit::close);
    readers.forEach(Session::close);
    writer.close();
  }

  /// A connection, which one thread uses at a time.
  private static final class Session {
    private final Connection connection;
    private final PreparedStatement select;
    private final PreparedStatement selectRange;
    private final PreparedStatement upsert;

    Session(Path file, List<String> pragmas) throws SQLException {
      // A random key needs none of the stretching that would slow down every start.
      Properties encryption =
          SQLiteMCSqlCipherConfig.getV4Defaults()
              .setKdfIter(2)
              .withKey("0123456789abcdef".repeat(4))
              .build()
              .toProperties();
      connection = JDBC.createConnection("jdbc:sqlite:file:" + file, encryption);
      for (String pragma : pragmas) {
        execute("PRAGMA " + pragma);
      }
      execute("CREATE TABLE IF NOT EXISTS usertable(k TEXT PRIMARY KEY, v BLOB)");
      select = connection.prepareStatement("SELECT v FROM usertable WHERE k = ?");
      selectRange =
          connection.prepareStatement("SELECT v FROM usertable WHERE k >= ? ORDER BY k LIMIT ?");
      upsert =
          connection.prepareStatement(
              "INSERT INTO usertable VALUES(?, ?) ON CONFLICT(k) DO UPDATE SET v = excluded.v");
    }

    private void execute(String sql) throws SQLException {
      try (Statement statement = connection.createStatement()) {
        statement.execute(sql);
      }
    }

    synchronized void commit(List<GroupCommit.Write> writes) throws Exception {
      execute("BEGIN IMMEDIATE");
      for (GroupCommit.Write write : writes) {
        write.apply();
      }
      execute("COMMIT");
    }

    synchronized Optional<byte[]> get(String key) throws SQLException {
      select.setString(1, key);
      try (ResultSet row = select.executeQuery()) {
        return row.next() ? Optional.of(row.getBytes(1)) : Optional.empty();
      }
    }

    synchronized List<byte[]> scan(String from, int limit) throws SQLException {
      selectRange.setString(1, from);
      selectRange.setInt(2, limit);
      List<byte[]> found = new ArrayList<>();
      try (ResultSet rows = selectRange.executeQuery()) {
        while (rows.next()) {
          found.add(rows.getBytes(1));
        }
      }
      return found;
    }

    synchronized void upsert(String key, byte[] record) throws SQLException {
      upsert.setString(1, key);
      upsert.setBytes(2, record);
      upsert.executeUpdate();
    }

    synchronized void close() {
      try {
        connection.close();
      } catch (SQLException e) {
        throw new IllegalStateException("Cannot close the database.", e);
      }
    }
  }
}
