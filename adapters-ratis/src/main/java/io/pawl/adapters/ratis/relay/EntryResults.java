// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.relay;

import io.pawl.domain.machine.Result;
import java.util.List;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/// The results of an entry's proposals, which the state machine returns to Ratis, and Ratis to the
/// [EntrySubmitter]. Ratis never sends them over the network, so they need no encoding.
public record EntryResults(List<Result> results) implements Message {
  @Override
  public ByteString getContent() {
    return ByteString.EMPTY;
  }
}
