// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import io.pawl.core.internal.node.RunningNode;
import io.pawl.core.internal.node.monitor.ReadinessProblem;
import io.pawl.core.internal.node.monitor.Vitals;
import io.pawl.core.internal.node.monitor.WarningReport;
import io.pawl.core.internal.replica.call.ClusterCalls;
import io.pawl.domain.fault.Fault;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// One process of an encrypted, replicated application. A node joins its peers, repairs and scrubs
/// its files, and rotates keys in the background. Thread-safe.
///
/// A database is [created][NodeBuilder#create] once, in a step of its own. Starting a node never
/// creates one, so a mistyped path or a missing volume cannot pass for an empty database. A
/// standalone node needs only a directory and a key encryption key:
///
/// ```java
/// NodeBuilder builder = Node.builder().data(directory).kek(KekSource.file(kekFile));
/// String id = builder.create(); // Only once.
/// try (Node node = builder.start()) {
///   node.database().run(tx -> tx.put(NOTES, title, text));
/// }
/// ```
///
/// Every cluster grows from that one member. Each of its nodes also needs a name, addresses, a
/// certificate and the database's ID. The other nodes start with empty directories, and join:
///
/// ```java
/// Node node =
///     Node.builder()
///         .data(directory)
///         .kek(KekSource.file(kekFile))
///         .database(id)
///         .name("n1")
///         .listen("10.0.0.1:7001", "10.0.0.1:8001")
///         .peers("10.0.0.1:8001", "10.0.0.2:8001", "10.0.0.3:8001")
///         .tls(certificateFile, keyFile, membersCaFile)
///         .start();
/// node.awaitReady(Duration.ofMinutes(1));
/// ```
///
/// Except for [#health] and [#metrics], the methods of this class block. They ignore interrupts, so
/// close the node to end a wait. If the cluster or the machine prevents an operation, it throws a
/// [Fault] that says what to do.
public final class Node implements AutoCloseable {
  private final RunningNode node;
  private final Database database;

  Node(RunningNode node) {
    this.node = node;
    this.database = new Database(new ClusterCalls(node.calls(), node::survey));
  }

  /// Starts to configure a node.
  public static NodeBuilder builder() {
    return new NodeBuilder();
  }

  /// Returns the ID of the database in a data directory, or empty if there is none. This needs no
  /// key and changes nothing, and a node may be using the directory.
  ///
  /// @throws Fault if the directory cannot be read
  public static Optional<String> databaseIdOf(Path directory) {
    return NodeBuilder.databaseIdOf(directory);
  }

  /// The replicated state. It stays usable while this node repairs itself or rejoins.
  public Database database() {
    return database;
  }

  /// Waits until this node is ready. The first member of a database is ready before any other has
  /// joined it, which [Database#members] shows.
  ///
  /// @throws Fault `NODE_NOT_READY` once the timeout has passed, with the reasons
  public void awaitReady(Duration timeout) {
    node.awaitReady(timeout);
  }

  /// Whether this node can serve, why not, and what it warns of. The node checks that with a quorum
  /// about twice a second, and this method returns the latest result. It never blocks or throws,
  /// even once the node is closed.
  public Health health() {
    // Read the cause first, so that a node that has halted is never reported as ready.
    Optional<Fault> haltCause = node.haltCause();
    Vitals vitals = node.vitals();
    WarningReport report = node.status().warnings();
    List<Warning> warnings = report.warnings().stream().map(Warning::of).toList();
    return new Health(
        ReadinessProblem.messagesOf(vitals.problems()),
        warnings,
        vitals.writesRefused(),
        haltCause);
  }

  /// This node's metrics. It never blocks or throws, and is cheap enough to call for each gauge.
  public Metrics metrics() {
    return new Metrics(node);
  }

  /// Writes an encrypted backup with every acknowledged write to a new file, which appears once it
  /// is verified.
  ///
  /// @throws IllegalArgumentException if the file exists, or its directory does not
  public void backUp(Path file) {
    Uninterruptibly.run(() -> node.backUp(file));
  }

  /// Like [#close], but first keeps serving while unready, so that load balancers notice.
  public void drainAndClose(Duration delay) {
    node.stop(delay);
  }

  /// Transfers leadership, and stops the node. It remains a member of its cluster.
  @Override
  public void close() {
    node.close();
  }
}
