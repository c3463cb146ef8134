// SPDX-License-Identifier: Apache-2.0
package example.sqlite;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.DirectoryLock;
import io.pawl.ports.support.GuardedStore;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.support.ShutdownMarker;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;

/// The `sqlite` storage engine.
public final class SqliteEngine implements WriterRegistryStore.Engine {
  private static final String FILE = "rows.db";

  @Override
  public String name() {
    return "sqlite";
  }

  @Override
  public WriterRegistryStore open(Path directory) {
    Path file = directory.resolve(FILE);
    ResourceStack resources = new ResourceStack();
    try {
      DirectoryLock lock = resources.add(DirectoryLock.acquire(directory, "pawl.lock"));
      // SQLite recovers from a crash by itself, but its pages have no checksums.
      ShutdownMarker marker = new ShutdownMarker(directory, FILE);
      if (marker.verify() == ShutdownMarker.Verdict.CHANGED) {
        throw new Fault(StoreError.STORE_CORRUPTED, file + " was modified or corrupted.");
      }
      marker.markOpen();
      return new GuardedStore(new SqliteStore(file, lock, marker, resources));
    } catch (IOException | SQLException e) {
      resources.closeAfter(e);
      throw SqliteStore.fault("open", file, e);
    } catch (RuntimeException e) {
      resources.closeAfter(e);
      throw e;
    }
  }
}
