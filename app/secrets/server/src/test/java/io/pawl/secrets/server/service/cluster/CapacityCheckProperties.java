// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.node.capacity.CapacityCheck;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Extension.Guard;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result;
import io.pawl.operator.OperatorWording;
import io.pawl.ports.peers.DiskSpace;
import io.pawl.ports.peers.RowCount;
import io.pawl.secrets.server.AccessFixtures;
import io.pawl.secrets.server.Notes;
import io.pawl.secrets.server.NotesSlice;
import io.pawl.secrets.server.ScriptedFollower;
import io.pawl.secrets.server.state.access.AccessGuard;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyChange;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.token.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Clients race for the exemptions from the disk reserve, with duplicates and doomed tokens. */
final class CapacityCheckProperties {
  private static final List<String> TOKENS = List.of("parent", "child", "other");
  private static final PolicyName POLICY = new PolicyName("app");

  /** Each of these has an effect once. */
  private static final List<Command> REMOVALS =
      List.of(
          AccessFixtures.revoke("child"),
          AccessFixtures.revoke("parent"),
          AccessFixtures.revoke("other"),
          new PolicyChange.Delete(POLICY),
          new NotesSlice.Purge("a"),
          new MountChange.Remove(NotesSlice.MOUNT.path()));

  /**
   * @param key few enough that requests share them
   * @param endsEntry whether the log then commits what has been admitted
   */
  record Request(Command command, String token, int key, boolean endsEntry) {}

  @Provide
  Arbitrary<List<Request>> requests() {
    return Combinators.combine(
            Arbitraries.of(REMOVALS),
            Arbitraries.of(TOKENS),
            Arbitraries.integers().between(0, 9),
            Arbitraries.of(false, false, false, true))
        .as(Request::new)
        .list()
        .ofMaxSize(20);
  }

  @Property
  void everything_that_is_appended_removes_something_and_everything_can_be_removed(
      @ForAll("requests") List<Request> requests) {
    Leader leader = new Leader();

    for (Request request : requests) {
      Guard guard = guard(Optional.of(new AccessGuard.Bearer(Token.digestOf(request.token()), 0)));
      leader.propose(new Proposal(new RequestId(0, 1, request.key()), request.command(), guard));
      if (request.endsEntry()) {
        leader.commit();
      }
    }
    leader.commit();
    for (Command removal : REMOVALS) {
      RequestId id = new RequestId(0, 2, REMOVALS.indexOf(removal));
      leader.propose(new Proposal(id, removal, guard(Optional.empty())));
      leader.commit();
    }

    assertThat(leader.appended).containsExactlyInAnyOrderElementsOf(REMOVALS);
  }

  private static Guard guard(Optional<AccessGuard.Bearer> bearer) {
    return new AccessGuard(List.of(), bearer);
  }

  private static final class Leader {
    private final ScriptedFollower cluster = new ScriptedFollower(List.of(Notes.FEATURE));
    private final CapacityCheck reserve =
        new CapacityCheck(
            "n1",
            () -> new DiskSpace(50, 100),
            () -> new RowCount(0, 1, 0),
            new ClientShortagePolicy(),
            OperatorWording.INSTANCE);
    private final List<Proposal> entry = new ArrayList<>();
    private final List<Command> appended = new ArrayList<>();

    Leader() {
      Token parent = AccessFixtures.token("parent", "app", false);
      Token child =
          Token.issue(Token.digestOf("child"), parent.spec(), Optional.of(parent.digest()), 0);
      List.of(parent, child, AccessFixtures.token("other", "app", false))
          .forEach(token -> cluster.commitElsewhere(AccessFixtures.create(token)));
      cluster.commitElsewhere(new PolicyChange.Put(Policy.of(POLICY, List.of())));
      cluster.succeed(cluster.member.server.require(Notes.class).put("a", ""));
    }

    void propose(Proposal proposal) {
      if (reserve.admit(proposal, cluster.leader.readableState()).isEmpty()) {
        entry.add(proposal);
        appended.add(proposal.command());
      }
    }

    void commit() {
      assertThat(cluster.commit(List.copyOf(entry))).allMatch(Result.Done.class::isInstance);
      entry.clear();
    }
  }
}
