// SPDX-License-Identifier: Apache-2.0
package example.sqlite;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.DirectoryLock;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.support.ShutdownMarker;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiPredicate;
import java.util.function.IntConsumer;
import org.sqlite.SQLiteErrorCode;

/// Keeps the rows in one table. SQLite compares blobs as unsigned bytes, which is the order that a
/// scan needs. In WAL mode, a query on its own connection reads a snapshot while commits continue.
final class SqliteStore implements WriterRegistryStore {
  private static final String CREATE =
      "CREATE TABLE IF NOT EXISTS store (key BLOB PRIMARY KEY, value BLOB NOT NULL)";
  private static final String GET = "SELECT value FROM store WHERE key = ?";
  private static final String SCAN = "SELECT key, value FROM store WHERE key >= ? ORDER BY key";
  private static final String PUT = "REPLACE INTO store VALUES (?, ?)";
  private static final String DELETE = "DELETE FROM store WHERE key = ?";

  private final Path file;
  private final DirectoryLock lock;
  private final ShutdownMarker marker;
  private final ResourceStack resources;
  private final Connection writer;
  private final Queue<Connection> idleReaders = new ConcurrentLinkedQueue<>();
  private volatile boolean corrupted;

  /// Opens or creates a database. Closing the store also closes `resources`.
  SqliteStore(Path file, DirectoryLock lock, ShutdownMarker marker, ResourceStack resources)
      throws SQLException {
    this.file = file;
    this.lock = lock;
    this.marker = marker;
    this.resources = resources;
    this.writer = resources.add(connect());
    try (Statement statement = writer.createStatement()) {
      statement.execute("PRAGMA journal_mode = WAL");
      // Commits do not wait for the disk, but a crash still leaves a prefix of them.
      statement.execute("PRAGMA synchronous = NORMAL");
      statement.execute(CREATE);
    }
    writer.setAutoCommit(false);
  }

  private Connection connect() throws SQLException {
    // By default, the driver follows every insertion with a query for its row id.
    return DriverManager.getConnection(
        "jdbc:sqlite:" + file.toUri() + "?jdbc.get_generated_keys=false");
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    try (Reader reader = new Reader();
        PreparedStatement query = reader.connection.prepareStatement(GET)) {
      query.setBytes(1, key.toArray());
      ResultSet rows = query.executeQuery();
      return rows.next() ? Optional.of(Bytes.wrap(rows.getBytes("value"))) : Optional.empty();
    } catch (SQLException e) {
      throw recordFailure("read", e);
    }
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    try (Reader reader = new Reader();
        PreparedStatement query = reader.connection.prepareStatement(SCAN)) {
      query.setBytes(1, from.toArray());
      ResultSet rows = query.executeQuery();
      while (rows.next()) {
        if (!visitor.test(Bytes.wrap(rows.getBytes("key")), Bytes.wrap(rows.getBytes("value")))) {
          return;
        }
      }
    } catch (SQLException e) {
      throw recordFailure("read", e);
    }
  }

  @Override
  public void commit(Map<Bytes, Optional<Bytes>> changes) {
    try (PreparedStatement put = writer.prepareStatement(PUT);
        PreparedStatement delete = writer.prepareStatement(DELETE)) {
      for (Map.Entry<Bytes, Optional<Bytes>> change : changes.entrySet()) {
        byte[] key = change.getKey().toArray();
        if (change.getValue().isPresent()) {
          put.setBytes(1, key);
          put.setBytes(2, change.getValue().get().toArray());
          put.executeUpdate();
        } else {
          delete.setBytes(1, key);
          delete.executeUpdate();
        }
      }
      writer.commit();
    } catch (SQLException e) {
      // Rolls back, and refuses later commits, which would leave a gap.
      ResourceStack.closeAfter(e, writer);
      throw recordFailure("write", e);
    }
  }

  /// Syncs the write-ahead log directly, because a checkpoint would wait for running scans.
  @Override
  public void sync() {
    try {
      DurableFile.sync(Path.of(file + "-wal"));
    } catch (IOException e) {
      throw recordFailure("sync", e);
    }
  }

  /// SQLite has no checksums to verify. Each connection caches pages, so this closes the idle ones
  /// to make the scrub's scan read the disk.
  @Override
  public void verifyFiles(IntConsumer pace) {
    try {
      closeIdleReaders();
    } catch (SQLException e) {
      throw recordFailure("verify", e);
    }
  }

  private void closeIdleReaders() throws SQLException {
    for (Connection idle = idleReaders.poll(); idle != null; idle = idleReaders.poll()) {
      idle.close();
    }
  }

  @Override
  public void close() {
    try (resources) {
      closeIdleReaders();
      // After a mount on the directory, its path leads to files that are not this store's.
      if (!corrupted && !writer.isClosed() && lock.isInPlace()) {
        sync();
        writer.close();
        marker.markClosed();
      }
    } catch (IOException | SQLException e) {
      throw fault("close", file, e);
    }
  }

  /// Remembers corruption, so that the next open reports it and the member rebuilds the store.
  private synchronized Fault recordFailure(String action, Exception cause) {
    if (isCorruption(cause)) {
      corrupted = true;
      ResourceStack.closeAfter(cause, this::markCorrupted);
    }
    return fault(action, file, cause);
  }

  private void markCorrupted() throws IOException {
    if (lock.isInPlace()) {
      marker.markCorrupted();
    }
  }

  static Fault fault(String action, Path file, Exception cause) {
    return new Fault(
        isCorruption(cause) ? StoreError.STORE_CORRUPTED : StoreError.STORE_UNAVAILABLE,
        "Cannot %s %s: %s.".formatted(action, file, cause.getMessage()),
        cause);
  }

  private static boolean isCorruption(Exception failure) {
    return failure instanceof SQLException e
        && (e.getErrorCode() == SQLiteErrorCode.SQLITE_CORRUPT.code
            || e.getErrorCode() == SQLiteErrorCode.SQLITE_NOTADB.code);
  }

  /// A connection that is borrowed for one query.
  private final class Reader implements AutoCloseable {
    final Connection connection;

    Reader() throws SQLException {
      Connection idle = idleReaders.poll();
      connection = idle == null ? connect() : idle;
    }

    @Override
    public void close() {
      idleReaders.add(connection);
    }
  }
}
