// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.crash;

import com.google.common.collect.ImmutableList;
import io.pawl.core.KekSource;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.core.internal.replica.PortRange;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The configuration of two nodes, which is the same in the test's JVM and in a child process.
///
/// @param home contains the data directories
/// @param addresses the Raft addresses of both nodes, and then their HTTP addresses
record Site(Path home, Path kek, String engine, List<String> addresses) {
  /// The node that has the database first, as a standalone node.
  static final int FIRST = 0;

  static final int JOINER = 1;

  private static final int SIZE = 2;

  static Site withFreePorts(Path home, Path kek, String engine) {
    Stream<String> addresses = Stream.generate(() -> "127.0.0.1:" + PortRange.OF_THIS_JVM.next());
    return new Site(home, kek, engine, addresses.limit(2 * SIZE).toList());
  }

  static Site parse(List<String> words) {
    return new Site(
        Path.of(words.get(0)), Path.of(words.get(1)), words.get(2), words.subList(3, words.size()));
  }

  /// The inverse of [#parse].
  List<String> toArguments() {
    return ImmutableList.<String>builder()
        .add(home.toString(), kek.toString(), engine)
        .addAll(addresses)
        .build();
  }

  Path data(int node) {
    return home.resolve(name(node));
  }

  NodeBuilder standalone() {
    return builder(FIRST);
  }

  NodeBuilder member(int node, String database) {
    List<String> http = addresses.subList(SIZE, 2 * SIZE);
    return builder(node)
        .database(database)
        .listen(addresses.get(node), http.get(node))
        .peers(http.toArray(String[]::new))
        .allowAnyLocalUserToDestroyData();
  }

  private NodeBuilder builder(int node) {
    return Node.builder().name(name(node)).data(data(node)).kek(KekSource.file(kek)).store(engine);
  }

  private static String name(int node) {
    return "n" + (node + 1);
  }
}
