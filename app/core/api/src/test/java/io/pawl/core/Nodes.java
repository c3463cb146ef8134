// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static com.google.common.collect.MoreCollectors.onlyElement;
import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.core.internal.replica.PortRange;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import io.pawl.ports.testkit.InMemoryKek;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Nodes of the [Ledger] in this JVM, on Ratis and both storage engines. Unless a test says
/// otherwise, node 0 creates the database when a builder first needs its ID.
final class Nodes implements AutoCloseable {
  private final Path home;
  private final List<String> raft;
  private final List<String> http;
  private final Map<Integer, Node> running = new ConcurrentHashMap<>();

  private @Nullable String id;

  Nodes(Path home, int size) {
    this.home = home;
    this.raft = addresses(size);
    this.http = addresses(size);
  }

  static List<String> addresses(int count) {
    return Stream.generate(() -> "127.0.0.1:" + PortRange.OF_THIS_JVM.next()).limit(count).toList();
  }

  /// Returns the directory with the log and the snapshots of a data directory's only member.
  static Path logIn(Path data) throws IOException {
    Path segments = requireNonNull(TestDirectories.largestFile(data, "raft-meta").getParent());
    return requireNonNull(segments.getParent());
  }

  NodeBuilder builder(int node) {
    return builderWithoutId(node).database(id());
  }

  synchronized String id() {
    if (id == null) {
      id = builderWithoutId(0).create();
    }
    return id;
  }

  /// Makes later builders use a database that the test has created, restored or recovered.
  synchronized void expect(String database) {
    id = database;
  }

  NodeBuilder builderWithTls(int node, TlsFiles files, TestCa ca) {
    return unprotected(node).tls(files.certificate(), files.key(), ca.file()).database(id());
  }

  NodeBuilder builderWithoutId(int node) {
    return unprotected(node).allowAnyLocalUserToDestroyData();
  }

  /// Returns a builder that has no ID, and neither uses TLS nor opts out of it.
  NodeBuilder unprotected(int node) {
    return QuickRecovery.builder()
        .store(node % 2 == 0 ? "mvstore" : "rocksdb")
        .name("n" + node)
        .data(data(node))
        .kek(new KekSource(() -> new InMemoryKek(1)))
        .listen(raft.get(node), http(node))
        .peers(http.toArray(String[]::new));
  }

  /// Starts a node, or restarts it if it is running.
  Node start(int node, NodeBuilder builder) {
    stop(node);
    running.put(node, builder.start());
    return get(node);
  }

  Node start(int node) {
    return start(node, builder(node));
  }

  /// Restarts all nodes at the same time, and waits until each is ready.
  void startAll(IntFunction<NodeBuilder> builders) {
    stopAll();
    inParallel(node -> start(node, builders.apply(node)).awaitReady(Deadline.TIMEOUT));
  }

  void startAll() {
    startAll(this::builder);
  }

  void stop(int node) {
    Optional.ofNullable(running.remove(node)).ifPresent(Node::close);
  }

  void wipe(int node) throws IOException {
    stop(node);
    TestDirectories.delete(data(node));
  }

  /// Removes a node's member through another node, as an operator does after the loss of a disk.
  void remove(int node, int through) {
    Member member =
        database(through).members().stream()
            .filter(it -> it.name().equals("n" + node))
            .collect(onlyElement());
    database(through).removeMember(member.id());
  }

  /// Returns the sorted IDs of the members, as a node lists them.
  List<String> memberIds(int node) {
    return database(node).members().stream().map(Member::id).sorted().toList();
  }

  /// Waits until a node reports a problem with some text, and returns all of its problems.
  @CanIgnoreReturnValue
  String awaitProblem(int node, String text) {
    AtomicReference<String> problems = new AtomicReference<>("");
    Deadline.await(
        () -> "'%s' is among %s".formatted(text, problems),
        () ->
            problems
                .updateAndGet(earlier -> get(node).health().problems().toString())
                .contains(text));
    return problems.toString();
  }

  /// Waits until exactly one running node believes that it leads, and returns that node.
  int leader() {
    List<Integer> leaders = new ArrayList<>();
    Deadline.await(
        () -> "exactly one of %s leads".formatted(leaders),
        () -> {
          leaders.clear();
          running.keySet().stream()
              .filter(it -> get(it).metrics().isLeader())
              .forEach(leaders::add);
          return leaders.size() == 1;
        });
    return leaders.get(0);
  }

  Node get(int node) {
    return requireNonNull(running.get(node));
  }

  Database database(int node) {
    return get(node).database();
  }

  Path data(int node) {
    return home.resolve("n" + node);
  }

  String raft(int node) {
    return raft.get(node);
  }

  String http(int node) {
    return http.get(node);
  }

  private void inParallel(IntConsumer action) {
    IntStream.range(0, http.size())
        .mapToObj(node ->
            CompletableFuture.runAsync(() -> action.accept(node), task -> new Thread(task).start()))
        .toList()
        .forEach(CompletableFuture::join);
  }

  void stopAll() {
    inParallel(this::stop);
  }

  @Override
  public void close() {
    stopAll();
  }
}
