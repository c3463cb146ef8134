// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.writer;

import io.pawl.domain.key.DekId;

/** A process's request to use an epoch under a key. */
public record Registration(DekId dek, NodeId node, LocalEpoch epoch, Incarnation incarnation) {

  public WriterKey rowKey() {
    return new WriterKey(dek, node.slot());
  }

  @Override
  public String toString() {
    return "node %s under key %s, epoch %s, incarnation %s"
        .formatted(node, dek, epoch, incarnation);
  }
}
