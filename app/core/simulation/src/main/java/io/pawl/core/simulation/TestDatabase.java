// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.annotations.VisibleForTesting;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.pawl.core.Database;
import io.pawl.core.KekSource;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.core.internal.node.directory.Engines;
import io.pawl.ports.support.ResourceStack;
import java.nio.file.Path;

/// An empty database for a unit test, which is deleted when it is closed. Thread-safe.
///
/// With JUnit, this gives each test a database of its own:
///
/// ```java
/// @AutoClose final TestDatabase pawl = TestDatabase.start();
/// ```
///
/// It is a real standalone node, with a temporary directory and KEK, on a storage engine from the
/// class path. It runs in real time and without faults. To test concurrency and failures, use a
/// [Simulation].
public final class TestDatabase implements AutoCloseable {
  /// Small, because the databases of parallel tests share a heap.
  private static final long CACHE_BYTES = 4 << 20;

  private final NodeBuilder builder;
  private final TemporaryDirectory home;

  @GuardedBy("this")
  private Node node;

  @GuardedBy("this")
  private boolean isClosed;

  private TestDatabase(NodeBuilder builder, TemporaryDirectory home, Node node) {
    this.builder = builder;
    this.home = home;
    this.node = node;
  }

  /// Creates a database, and returns once it is ready.
  ///
  /// @throws IllegalStateException if the class path has no storage engine
  public static TestDatabase start() {
    return startIn(TemporaryDirectory.create());
  }

  @VisibleForTesting
  static TestDatabase startIn(TemporaryDirectory home) {
    return ResourceStack.ownedBy(resources -> {
      NodeBuilder builder = builderIn(resources.add(home).path());
      NodeBuilder builderWithId = builder.database(builder.create());
      return new TestDatabase(builderWithId, home, builderWithId.start());
    });
  }

  private static NodeBuilder builderIn(Path home) {
    NodeBuilder builder =
        Node.builder()
            .data(home.resolve("data"))
            .kek(KekSource.generate(home.resolve("kek")))
            .diskReserve(0)
            .maxCacheSize(CACHE_BYTES);
    // Any engine will do. If there is none, the builder reports that.
    return Engines.names().stream().findFirst().map(builder::store).orElse(builder);
  }

  /// Stops the node, and starts a new one on the same files, as a restart of the application would.
  /// The calls and the watches of the old [#database] end, so give the code under test the new one.
  public synchronized void restart() {
    checkState(!isClosed, "The test database has been closed.");
    node.close();
    node = builder.start();
  }

  /// The database to pass to the code under test.
  public synchronized Database database() {
    return node.database();
  }

  /// The node, for code that checks its health or its metrics.
  public synchronized Node node() {
    return node;
  }

  /// Stops the node, and deletes its files and its KEK.
  @Override
  public synchronized void close() {
    if (!isClosed) {
      isClosed = true;
      // This closes the node first, and deletes the directory even if that fails.
      try (ResourceStack resources = new ResourceStack()) {
        resources.add(home);
        resources.add(node);
      }
    }
  }
}
