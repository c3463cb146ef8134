// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.election;

import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;

/// Builds the reply to a vote request that a patch has decided in place of Ratis.
final class VoteReplies {
  private VoteReplies() {}

  static RequestVoteReplyProto.Builder replyTo(
      RequestVoteRequestProto request, boolean isGranted, long term) {
    RaftRpcRequestProto header = request.getServerRequest();
    return RequestVoteReplyProto.newBuilder()
        .setServerReply(
            RaftRpcReplyProto.newBuilder()
                .setRequestorId(header.getRequestorId())
                .setReplyId(header.getReplyId())
                .setRaftGroupId(header.getRaftGroupId())
                .setCallId(header.getCallId())
                .setSuccess(isGranted))
        .setTerm(term);
  }
}
