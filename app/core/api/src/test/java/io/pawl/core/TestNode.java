// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static com.google.common.base.Preconditions.checkState;
import static io.pawl.ports.testkit.Deadline.await;
import static io.pawl.ports.testkit.Deadline.join;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.ObservedNode.Query;
import io.pawl.core.internal.node.NodeStartup;
import io.pawl.core.internal.node.creation.NewDatabase;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.testkit.Deadline;
import io.pawl.ports.testkit.HangReport;
import java.io.File;
import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A node of the [Ledger] in a [TestCluster]. It runs either in this JVM, which is much cheaper, or
/// in a child process. Changes to its fields take effect at its next start.
final class TestNode {
  /// Like a [Query] without a result.
  interface Action extends Serializable {
    void run(ObservedNode node);
  }

  final NodeConfig config;
  boolean runsInChildProcess;

  /// More environment variables for the child process.
  Map<String, String> environment = Map.of();

  private final Path home;
  private volatile @Nullable ObservedNode embedded;
  private volatile @Nullable NodeProcess process;

  TestNode(Path home, String name, String engine) {
    this.home = home;
    this.config = new NodeConfig(name, home.resolve("data"), engine);
  }

  /// Creates a database in the data directory, and returns its ID.
  String create() {
    return NewDatabase.create(config.settings()).toString();
  }

  /// Stops the node, recovers its cluster, and configures the node with the resulting ID.
  void recover(boolean force) {
    stop();
    config.database = NodeStartup.recover(config.settings(), force).toString();
  }

  /// Starts the node, without waiting until it is ready.
  void start() {
    checkState(!isStarted(), "%s has already been started.", home);
    if (runsInChildProcess) {
      try {
        process = NodeProcess.start(config, environment, home.resolve("output"));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    } else {
      embedded = new ObservedNode(config);
    }
    HangReport.watch(home, () -> notReadyReason() + "\n" + output());
  }

  boolean isStarted() {
    return embedded != null || process != null;
  }

  /// Stops the node if it has been started, and asserts that it had not halted.
  void stop() {
    String haltCause = isStarted() ? haltCause() : "";
    close();
    assertThat(haltCause).as("Why %s has halted", home).isEmpty();
  }

  /// Waits until the node halts, stops it, and returns the message of the cause.
  @CanIgnoreReturnValue
  String awaitHalt() {
    await(() -> home + " halts", () -> !haltCause().isEmpty());
    String cause = haltCause();
    close();
    return cause;
  }

  private String haltCause() {
    return query(it -> it.node().health().haltCause().map(Fault::getMessage).orElse(""));
  }

  private void close() {
    HangReport.forget(home);
    Optional.ofNullable(embedded).ifPresent(it -> it.node().close());
    Optional.ofNullable(process).ifPresent(NodeProcess::stop);
    embedded = null;
    process = null;
  }

  /// Kills the child process with `SIGKILL`.
  void kill() {
    HangReport.forget(home);
    requireNonNull(process, "Only a child process can be killed.").kill();
    process = null;
  }

  /// Sends a signal to the child process.
  void signal(String name) throws IOException {
    requireNonNull(process, "Only a child process can get a signal.").signal(name);
  }

  /// Returns the node, which must be running in this JVM.
  ObservedNode embedded() {
    return requireNonNull(embedded);
  }

  /// Runs a query in whichever JVM the node runs in.
  <T> T query(Query<T> query) {
    NodeProcess child = process;
    return child == null ? query.apply(embedded()) : child.query(query);
  }

  void run(Action action) {
    query(it -> {
      action.run(it);
      return true;
    });
  }

  void put(String key, String value) {
    run(it ->
        it.database().withTimeout(Deadline.TIMEOUT).run(tx -> tx.put(Ledger.ENTRIES, key, value)));
  }

  /// Returns the value of a key that must exist.
  String get(String key) {
    return query(it ->
        it.database()
            .withTimeout(Deadline.TIMEOUT)
            .transact(tx -> tx.get(Ledger.ENTRIES, key))
            .orElseThrow(() -> new AssertionError("No entry has the key " + key)));
  }

  /// Returns the keys of all entries, in order.
  List<String> keys() {
    return query(it ->
        it
            .database()
            .withTimeout(Deadline.TIMEOUT)
            .read(view -> view.scan(Ledger.ENTRIES, KeyRange.all()))
            .stream()
            .map(Row::key)
            .toList());
  }

  /// Rotates the key for a purpose, and returns the ID of the new key.
  @CanIgnoreReturnValue
  long rotate(DataKey.Purpose purpose) {
    return query(it -> it.database().keys().rotate(purpose));
  }

  /// Takes a snapshot on this member alone, which also flushes its store to its files.
  void takeSnapshot() {
    awaitReady();
    run(it ->
        join(
            it.replica()
                .consensus()
                .catchUp()
                .thenCompose(current -> it.replica().consensus().log().takeSnapshot())));
  }

  /// Flushes the store to its files. Unlike a snapshot, this reads no page into a cache.
  void syncStore() {
    run(it -> {
      join(it.replica().consensus().catchUp());
      it.replica().store().sync();
    });
  }

  /// Writes a backup, which reads the whole store.
  void backUp() {
    String file = home.resolve("backup-" + UUID.randomUUID()).toString();
    run(it -> it.node().backUp(Path.of(file)));
  }

  String memberId() {
    return query(it -> it.status().orElseThrow().member().id());
  }

  /// Returns the name of the leader, or an empty string if this node knows none.
  String leader() {
    return query(it -> it.status().flatMap(MemberStatus::leader).orElse(""));
  }

  /// Returns the member's Raft term, or zero while it is not serving.
  long term() {
    return query(it -> it.status().map(status -> status.log().term()).orElse(0L));
  }

  /// Returns the sorted names of the members.
  List<String> memberNames() {
    return query(it -> it.database().members().stream().map(Member::name).sorted().toList());
  }

  /// Returns an empty string if the node is ready.
  String notReadyReason() {
    return query(ObservedNode::notReadyReason);
  }

  boolean isSuspended() {
    return query(ObservedNode::isSuspended);
  }

  void awaitReady() {
    await(() -> home + " is ready", () -> notReadyReason().isEmpty());
  }

  /// Waits until the reason why the node is not ready contains some text.
  void awaitNotReady(String reason) {
    await(() -> home + " reports " + reason, () -> notReadyReason().contains(reason));
  }

  /// Waits until the node has recorded that it is a member, and has cleaned up after any repair.
  void awaitSettled() {
    awaitReady();
    DataDirectories.awaitSettled(data());
  }

  /// Waits until the cluster next confirms the member, which then deletes any leftover file.
  void awaitConfirmation() throws IOException {
    Path leftover = Files.createFile(data().resolve("pawl.internal/source"));
    await(() -> home + " is confirmed", () -> Files.notExists(leftover));
  }

  /// Returns a directory outside the data directory, for this node's other files.
  Path home() {
    return home;
  }

  Path data() {
    return Path.of(config.data);
  }

  /// The member's subdirectory. Restoring only this is not detected as a copied data directory.
  Path memberDirectory() throws IOException {
    try (var entries = Files.newDirectoryStream(data(), config.name + "-*")) {
      return entries.iterator().next();
    }
  }

  /// Returns everything that this node's child processes have logged.
  String output() {
    File output = home.resolve("output").toFile();
    return output.exists() ? contentOf(output, UTF_8) : "";
  }
}
