// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.support.ResourceStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A cluster for tests that damage, kill or replace its members. Other tests use [Nodes], which
/// needs only the API. Nodes are indexed from 0, and named from `n1`.
///
/// Tests include [#SECRET] in the values that they write, and [#close] asserts that it appears in
/// no file.
final class TestCluster implements AutoCloseable {
  static final String SECRET = "s3cret-Vq8x-";

  private final Path directory;
  private final Consumer<TestNode> configure;
  private final List<TestNode> nodes = new ArrayList<>();

  /// Starts one member per storage engine, and waits until all have joined.
  TestCluster(Path directory, String... engines) throws IOException {
    this(directory, node -> {}, engines);
  }

  /// Like the other constructor, but configures each node, including those that are added later.
  TestCluster(Path directory, Consumer<TestNode> configure, String... engines) throws IOException {
    this.directory = directory;
    this.configure = configure;
    try {
      for (String engine : engines) {
        int i = add(engine);
        if (i == 0) {
          node(0).config.database = node(0).create();
        }
        start(i);
        node(i).awaitReady();
      }
    } catch (IOException | RuntimeException | Error e) {
      ResourceStack.closeAfter(e, this::stopAll);
      throw e;
    }
  }

  /// Adds a node without starting it, and returns its index.
  int add(String engine) throws IOException {
    return add(engine, "n" + (size() + 1));
  }

  /// Adds a node with an empty data directory. Reusing a name simulates a replaced machine.
  int add(String engine, String name) throws IOException {
    TestNode node =
        new TestNode(Files.createDirectory(directory.resolve("n" + (size() + 1))), name, engine);
    nodes.add(node);
    node.config.database = node(0).config.database;
    configure.accept(node);
    return size() - 1;
  }

  int size() {
    return nodes.size();
  }

  TestNode node(int i) {
    return nodes.get(i);
  }

  /// Starts a node. If its data directory is empty, it joins through the running nodes.
  void start(int i) {
    node(i).config.peers =
        Stream.concat(started().stream(), Stream.of(node(i)))
            .map(node -> node.config.http)
            .collect(toImmutableList());
    node(i).start();
  }

  void stop(int i) {
    node(i).stop();
  }

  /// Stops the nodes in parallel.
  void stopAll() {
    CompletableFuture.allOf(
            started().stream()
                .map(node ->
                    CompletableFuture.runAsync(node::stop, task -> new Thread(task).start()))
                .toArray(CompletableFuture<?>[]::new))
        .join();
  }

  /// Leaves the files of the running members as a kill would, by copying them before they stop. No
  /// call may be in progress.
  void crashAll() throws IOException {
    List<TestNode> running = started();
    running.forEach(TestNode::awaitSettled);
    for (TestNode node : running) {
      TestDirectories.copy(node.memberDirectory(), node.home().resolve("crashed"));
    }
    stopAll();
    for (TestNode node : running) {
      TestDirectories.copy(node.home().resolve("crashed"), node.memberDirectory());
    }
  }

  void awaitReady() {
    started().forEach(TestNode::awaitReady);
  }

  /// Waits until exactly these nodes are members, and all of them are ready.
  void awaitMembers(Integer... expected) {
    List<TestNode> members = Stream.of(expected).map(this::node).toList();
    List<String> names = members.stream().map(node -> node.config.name).sorted().toList();
    members.forEach(TestNode::awaitReady);
    await(
        () -> "the members are " + names,
        () -> members.stream().allMatch(node -> node.memberNames().equals(names)));
  }

  /// Waits until all running nodes agree on a leader among them, and returns its index.
  int leader() {
    List<TestNode> found = new ArrayList<>();
    await(
        () -> "all members agree on a leader",
        () -> {
          List<String> leaders = started().stream().map(TestNode::leader).distinct().toList();
          started().stream()
              .filter(node -> leaders.equals(List.of(node.config.name)))
              .forEach(found::add);
          return !found.isEmpty();
        });
    return nodes.indexOf(found.get(0));
  }

  private List<TestNode> started() {
    return nodes.stream().filter(TestNode::isStarted).toList();
  }

  @Override
  public void close() throws IOException {
    stopAll();
    assertThat(TestDirectories.filesContaining(SECRET, directory)).isEmpty();
  }
}
