// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.disk;

/// Receives the entries of a [StoredLog] in log order.
public interface LogVisitor {

  /// Called before the entries of each segment file.
  default void segment(String file) {}

  void entry(StoredEntry entry);

  /// Called if the current segment is unreadable from this offset onward.
  void damaged(long offset, String reason);
}
