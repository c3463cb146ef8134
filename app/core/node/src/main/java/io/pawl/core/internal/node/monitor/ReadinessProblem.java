// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.monitor;

import java.util.List;

/// A reason why a node is not ready.
///
/// @param message says what is wrong. It is for people, and a health check may publish it
public record ReadinessProblem(Kind kind, String message) {

  /// What keeps a node from serving.
  public enum Kind {
    /// No member is running, for example because the node is joining, suspended or repairing.
    NOT_SERVING,
    HALTED,
    SHUTTING_DOWN,
    STARTING,
    /// The member has not been observed for some time.
    STUCK,
    /// The cluster has not added this member yet, or may have removed it.
    MEMBERSHIP,
    NO_LEADER,
    NO_QUORUM,
    /// The member has many committed entries left to apply.
    LAGGING,
    /// The member lacks a key that it needs, or cannot use it.
    KEYS,
    /// The Raft log cannot serve.
    LOG,
    CERTIFICATE,
    /// Does not by itself make a node unready, but may explain its other problems.
    HINT;

    public ReadinessProblem because(String message) {
      return new ReadinessProblem(this, message);
    }

    /// Whether the message has a figure that changes while the problem stays the same.
    boolean reportsProgress() {
      return this == LAGGING || this == STUCK;
    }
  }

  public static List<String> messagesOf(List<ReadinessProblem> problems) {
    return problems.stream().map(ReadinessProblem::message).toList();
  }

  /// Returns a value that differs between two problems only if the difference is worth logging.
  ReadinessProblem withoutProgress() {
    return kind.reportsProgress() ? kind.because("") : this;
  }
}
