// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import com.google.common.annotations.VisibleForTesting;
import io.pawl.core.Database;
import io.pawl.core.KekSource;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.core.internal.node.directory.Engines;
import io.pawl.ports.support.ResourceStack;
import java.nio.file.Path;

/**
 * An empty database for a unit test, which is deleted when it is closed. Thread-safe.
 *
 * <p>With JUnit, this gives each test a database of its own:
 *
 * <pre>
 * &#64;AutoClose final TestDatabase pawl = TestDatabase.start();
 * </pre>
 *
 * <p>It is a real standalone node, with a temporary directory and KEK, on a storage engine from the
 * class path. It runs in real time and without faults. To test concurrency and failures, use a
 * {@link Simulation}.
 */
public final class TestDatabase implements AutoCloseable {
  /** Small, because the databases of parallel tests share a heap. */
  private static final long CACHE_BYTES = 4 << 20;

  private final Node node;
  private final ResourceStack resources;

  private TestDatabase(Node node, ResourceStack resources) {
    this.node = node;
    this.resources = resources;
  }

  /**
   * Creates a database, and returns once it is ready.
   *
   * @throws IllegalStateException if the class path has no storage engine
   */
  public static TestDatabase start() {
    return startIn(TemporaryDirectory.create());
  }

  @VisibleForTesting
  static TestDatabase startIn(TemporaryDirectory home) {
    return ResourceStack.ownedBy(
        resources -> {
          NodeBuilder builder = builderIn(resources.add(home).path());
          return new TestDatabase(
              resources.add(builder.database(builder.create()).start()), resources);
        });
  }

  private static NodeBuilder builderIn(Path home) {
    NodeBuilder builder =
        Node.builder()
            .data(home.resolve("data"))
            .kek(KekSource.generate(home.resolve("kek")))
            .diskReserve(0)
            .maxCacheSize(CACHE_BYTES);
    return Engines.names().stream().findFirst().map(builder::store).orElse(builder);
  }

  /** The database to pass to the code under test. */
  public Database database() {
    return node.database();
  }

  /** The node, for code that checks its health or its metrics. */
  public Node node() {
    return node;
  }

  /** Stops the node, and deletes its files and its KEK. */
  @Override
  public void close() {
    resources.close();
  }
}
