// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import io.pawl.domain.wire.Bytes;
import java.nio.ByteBuffer;

/// Exposes the hash to the test vectors, some of which are not valid UTF-8 and so cannot be passed
/// as a [NodeName].
public final class NodeIdHash {

  private NodeIdHash() {}

  public static NodeId of(Bytes utf8) {
    return NodeId.ofUtf8(ByteBuffer.wrap(utf8.toArray()));
  }
}
