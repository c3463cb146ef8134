// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import com.google.common.collect.ImmutableList;
import io.pawl.adapters.ratis.authentication.AuthenticatedLog;
import io.pawl.adapters.ratis.authentication.Link;
import io.pawl.adapters.ratis.disk.ConfigurationMac;
import io.pawl.domain.machine.Proposal;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/// A log that real leaders could have written under a [FakeCipher]. It is immutable, so two
/// continuations of one history are forks.
///
/// @param next the link of the next entry
record LinkedHistory(List<LogEntryProto> entries, long term, Link next) {
  static final LinkedHistory EMPTY = new LinkedHistory(List.of(), 0, Link.NONE);

  private static final RaftGroupId GROUP = TestCluster.GROUP;
  private static final FakeCipher CIPHER = new FakeCipher();

  /// Returns a client's write as the leader holds it before appending it.
  static TransactionContext proposed(ByteString data) {
    return TransactionContext.newBuilder()
        .setStateMachine(new BaseStateMachine())
        .setClientRequest(
            RaftClientRequest.newBuilder()
                .setClientId(ClientId.randomId())
                .setServerId(RaftPeerId.valueOf("n1"))
                .setGroupId(GROUP)
                .setType(RaftClientRequest.writeRequestType())
                .build())
        .setLogData(data)
        .build();
  }

  /// Starts a term, with these members.
  LinkedHistory elect(long newTerm, String... members) {
    RaftConfigurationProto.Builder configuration = RaftConfigurationProto.newBuilder();
    for (String member : members) {
      configuration.addPeers(RaftRequests.peer(member + "-00000001"));
    }
    LogEntryProto entry =
        LogEntryProto.newBuilder()
            .setTerm(newTerm)
            .setIndex(entries.size())
            .setConfigurationEntry(configuration)
            .build();
    return with(ConfigurationMac.add(next.addTo(entry), GROUP, CIPHER), next);
  }

  /// Appends a proposal. Its number becomes the digest of a [MemoryApplier].
  LinkedHistory write(long number) {
    List<Proposal> proposals = List.of(TestCluster.proposal(number));
    byte[] data = Proposal.encode(proposals).toArray();
    TransactionContext transaction = proposed(ByteString.copyFrom(data));
    LogEntryProto entry =
        new AuthenticatedLog(GROUP, CIPHER, () -> false)
            .withMac(transaction.initLogEntry(term, entries.size()), next, CIPHER.mac(proposals));
    long lineage = next.lineage();
    long digest = lineage == 0 ? number : 0;
    return with(entry, new Link(lineage, new Link.Parent(lineage, digest, term, entries.size())));
  }

  /// Starts a lineage with the next entry.
  LinkedHistory lineage(long lineage) {
    return new LinkedHistory(entries, term, new Link(lineage, next.parent()));
  }

  List<LogEntryProto> from(int index) {
    return entries.subList(index, entries.size());
  }

  private LinkedHistory with(LogEntryProto entry, Link after) {
    return new LinkedHistory(
        ImmutableList.<LogEntryProto>builder().addAll(entries).add(entry).build(),
        entry.getTerm(),
        after);
  }
}
