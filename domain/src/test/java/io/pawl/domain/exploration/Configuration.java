// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.exploration;

import static java.util.Objects.requireNonNull;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The constants and properties in a TLC configuration file. The Java checker reads the same file
/// as TLC, so that both explore the same model.
record Configuration(
    List<String> processes, Map<String, Integer> constants, List<String> properties) {
  static final Path DIRECTORY = Path.of("..", "docs", "design", "tla");

  /// Two nodes that share a slot.
  private static final List<NodeId> NODES =
      List.of(NodeId.of(new NodeName("n1")), NodeId.of(new NodeName("node-1748")));

  static Configuration named(String name) {
    List<String> processes = new ArrayList<>();
    Map<String, Integer> constants = new HashMap<>();
    List<String> properties = new ArrayList<>();
    for (String line : lines(DIRECTORY.resolve(name + ".cfg"))) {
      List<String> words = Splitter.on(' ').omitEmptyStrings().limit(3).splitToList(line);
      if (words.get(0).equals("Processes")) {
        String names = CharMatcher.anyOf("{ }").removeFrom(words.get(2));
        processes.addAll(Splitter.on(',').splitToList(names));
      } else if (words.contains("=")) {
        constants.put(words.get(0), parse(words.get(2)));
      } else if (words.get(0).equals("INVARIANT") || words.get(0).equals("PROPERTY")) {
        properties.add(words.get(1));
      }
    }
    return new Configuration(processes, constants, properties);
  }

  private static int parse(String value) {
    return value.equals("TRUE") ? 1 : value.equals("FALSE") ? 0 : Integer.parseInt(value);
  }

  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + file, e);
    }
  }

  Configuration only(String property) {
    return new Configuration(processes, constants, List.of(property));
  }

  int number(String constant) {
    return requireNonNull(constants.get(constant), constant);
  }

  boolean isEnabled(String constant) {
    return number(constant) == 1;
  }

  /// The node that a process runs as. Either all are clones of one node, or their slots collide.
  NodeId node(int process) {
    return NODES.get(isEnabled("OneNode") ? 0 : process);
  }
}
