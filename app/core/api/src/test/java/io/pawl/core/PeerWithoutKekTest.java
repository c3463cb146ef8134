// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static com.google.common.collect.MoreCollectors.onlyElement;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import io.pawl.core.harness.Background;
import io.pawl.core.internal.node.peers.HttpPeerTransport;
import io.pawl.core.internal.node.peers.PeerClient;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.core.internal.replica.RawLedger;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.core.internal.replica.snapshot.SnapshotFile;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.commit.SealedCommand;
import io.pawl.domain.commit.Write;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a peer achieves that has a member's certificate or can watch the network, but has no KEK.
@Tag("faults")
final class PeerWithoutKekTest {
  private static final int SIZE = 3;
  private static final String MARKER = "confidential";

  @Test
  void it_can_neither_forge_a_commit_nor_repeat_one(@TempDir Path home) throws IOException {
    TestCa ca = new TestCa(home, "members");
    List<TlsFiles> certificates =
        IntStream.range(0, SIZE).mapToObj(node -> ca.issueForServer("n" + node)).toList();
    try (Nodes nodes = new Nodes(home, SIZE)) {
      nodes.startAll(node -> nodes.builderWithTls(node, certificates.get(node), ca));
      List<String> members = nodes.memberIds(0);
      int leader = nodes.leader();
      join(Ledger.put(nodes.database(leader), "key", "first"));
      Proposal captured = lastCommitOf(nodes, leader);
      join(Ledger.put(nodes.database(leader), "key", "second"));
      List<Proposal> genuine = LogFiles.sealedProposals(nodes.data(leader));

      TlsFiles stolen = certificates.get(leader);
      try (RelayAttacker attacker = new RelayAttacker(stolen, reportOf(nodes, leader, stolen))) {
        forgeries(captured, attacker.newRequestId())
            .forEach((description, forgery) ->
                assertThat(attacker.propose(forgery.id(), forgery.command()))
                    .as("The refusal of %s", description)
                    .contains(CoreError.INPUT_MALFORMED));
        assertThat(LogFiles.sealedProposals(nodes.data(leader))).isEqualTo(genuine);

        // This is how a member retries, so the leader responds with the stored result.
        assertThat(attacker.propose(captured.id(), captured.command().encode())).isEmpty();
      }

      for (int node = 0; node < SIZE; node++) {
        assertThat(join(Ledger.get(nodes.database(node), "key"))).contains("second");
        assertThat(nodes.get(node).health().problems()).isEmpty();
      }
      // A member that had found damage would have rejoined under a new id.
      assertThat(nodes.memberIds(0)).isEqualTo(members);
    }
  }

  private static Proposal lastCommitOf(Nodes nodes, int node) throws IOException {
    List<Proposal> commits = LogFiles.sealedProposals(nodes.data(node));
    return commits.getLast();
  }

  private record Forgery(RequestId id, Bytes command) {
    Forgery(RequestId id, Command command) {
      this(id, command.encode());
    }
  }

  private static Map<String, Forgery> forgeries(Proposal captured, RequestId newId) {
    SealedCommand sealed = (SealedCommand) captured.command();
    Commit removal = new Commit(List.of(), List.of(Write.remove(RawLedger.storedKey("key"))), 0);
    byte[] edited = sealed.envelope().toArray();
    edited[Envelope.HEADER_LENGTH] ^= 1;
    Bytes header = sealed.envelope().prefix(Envelope.HEADER_LENGTH);
    Bytes tag =
        sealed
            .envelope()
            .suffix(sealed.envelope().length() - (Envelope.OVERHEAD - Envelope.HEADER_LENGTH));

    return Map.of(
        "an unsealed commit", new Forgery(newId, removal),
        "a commit under another request id", new Forgery(newId, sealed),
        "an edited commit", new Forgery(captured.id(), new SealedCommand(Bytes.wrap(edited))),
        "plaintext in an envelope",
            new Forgery(newId, new SealedCommand(header.concat(removal.encode()).concat(tag))),
        "a truncated envelope", new Forgery(newId, sealed.encode().prefix(Envelope.HEADER_LENGTH)),
        "garbage", new Forgery(newId, Bytes.utf8("garbage")));
  }

  private static MemberApi.MemberReport reportOf(Nodes nodes, int node, TlsFiles certificate) {
    try (HttpPeerTransport transport =
        new HttpPeerTransport(Credentials.of(certificate).context())) {
      return join(new PeerClient(transport).members(nodes.http(node))).members().stream()
          .filter(member -> member.listen().equals(nodes.raft(node)))
          .collect(onlyElement());
    }
  }

  /// The traffic includes forwarded commits, replicated entries and a snapshot.
  @Test
  void even_without_tls_it_sees_no_table_name_no_key_and_no_value(@TempDir Path home)
      throws IOException {
    Table<String, String> table = Table.of("table-" + MARKER, Codec.UTF_8, Codec.UTF_8);
    CheckedConsumer<Transaction, RuntimeException> write =
        tx -> tx.put(table, "key-" + MARKER, tx.get(table, "key-" + MARKER).orElse("") + MARKER);
    List<SlowProxy> raftPorts = new ArrayList<>();
    List<SlowProxy> httpPorts = new ArrayList<>();
    Iterable<SlowProxy> wiretaps = Iterables.concat(raftPorts, httpPorts);
    try (ResourceStack proxies = new ResourceStack();
        Nodes nodes = new Nodes(home, SIZE)) {
      for (int node = 0; node < SIZE; node++) {
        raftPorts.add(proxies.add(SlowProxy.recording(nodes.raft(node))));
        httpPorts.add(proxies.add(SlowProxy.recording(nodes.http(node))));
      }
      String[] peers = httpPorts.stream().map(SlowProxy::address).toArray(String[]::new);
      for (int node = 0; node < SIZE; node++) {
        NodeBuilder tapped =
            nodes.builder(node).advertise(raftPorts.get(node).address(), peers[node]).peers(peers);
        nodes.start(node, tapped).awaitReady(Deadline.TIMEOUT);
        // The next node must fetch the row in a snapshot.
        nodes.database(node).run(write);
        nodes.database(node).compact();
      }
      Background.forEach(List.of(0, 1, 2), node -> nodes.database(node).run(write));
      Proposal last = lastCommitOf(nodes, nodes.leader());

      assertThat(wiretaps)
          .as("A commit's ciphertext")
          .anyMatch(it -> it.hasSeen(last.command().encode()));
      assertThat(wiretaps).as("A snapshot").anyMatch(it -> it.hasSeen(SnapshotFile.MAGIC));
    }

    assertThat(wiretaps)
        .as("The wiretaps that saw plaintext")
        .noneMatch(it -> it.hasSeen(Bytes.utf8(MARKER)));
    assertThat(TestDirectories.filesContaining(MARKER, home)).isEmpty();
  }
}
