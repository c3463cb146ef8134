// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.crash;

import io.pawl.core.Member;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.util.List;

/// What a child process does until it is killed. Each step changes one node's data directory.
enum Step {
  CREATE(Site.FIRST),
  RESTORE(Site.FIRST),
  RECOVER(Site.FIRST),
  /// Starts the standalone node, and replaces all of its keys.
  REKEY(Site.FIRST),
  /// Starts the standalone node with peers, and runs it until the other node has joined.
  ADMIT(Site.FIRST),
  /// Starts the empty node, and runs it until it has joined.
  JOIN(Site.JOINER);

  final int node;

  Step(int node) {
    this.node = node;
  }

  /// The arguments are the step, its input, and the [Site].
  public static void main(String[] args) {
    valueOf(args[0]).run(Site.parse(List.of(args).subList(2, args.length)), args[1]);
  }

  /// The input is a backup's path for a restore, and otherwise the database's ID, if it has one.
  private void run(Site site, String input) {
    switch (this) {
      case CREATE -> System.out.println(site.standalone().create());
      case RESTORE -> System.out.println(site.standalone().restore(Path.of(input)));
      case RECOVER -> System.out.println(site.standalone().database(input).recover());
      case REKEY -> rekey(site.standalone());
      case ADMIT, JOIN -> grow(site.member(node, input));
    }
  }

  static void rekey(NodeBuilder builder) {
    try (Node node = builder.start()) {
      node.database().keys().rekey();
    }
  }

  private static void grow(NodeBuilder member) {
    try (Node running = member.start()) {
      awaitBothMembers(running);
    }
  }

  /// Waits until a node is ready, in a cluster of exactly the two nodes.
  static void awaitBothMembers(Node node) {
    node.awaitReady(Deadline.TIMEOUT);
    Deadline.await(
        () -> "n1 and n2 are the members. " + node.health(),
        () -> memberNames(node).equals(List.of("n1", "n2")));
  }

  private static List<String> memberNames(Node node) {
    return node.database().members().stream().map(Member::name).sorted().toList();
  }
}
