// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service;

import static io.pawl.app.service.InMemoryMember.path;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.service.cluster.DiskReserve;
import io.pawl.app.service.values.Edit;
import io.pawl.domain.Command;
import io.pawl.domain.Guard;
import io.pawl.domain.Proposal;
import io.pawl.domain.RequestId;
import io.pawl.domain.Result;
import io.pawl.domain.State;
import io.pawl.domain.access.Policy;
import io.pawl.domain.access.PolicyName;
import io.pawl.domain.access.Token;
import io.pawl.domain.mount.Mount;
import io.pawl.domain.value.ValueChange.Condition;
import io.pawl.domain.value.ValueChange.Delete;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.DiskSpace;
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
final class DiskReserveProperties {
  private static final List<String> TOKENS = List.of("parent", "child", "other");
  private static final PolicyName POLICY = new PolicyName("app");

  /** Each of these has an effect once. */
  private static final List<Command> REMOVALS =
      List.of(
          AccessFixtures.revoke("child"),
          AccessFixtures.revoke("parent"),
          AccessFixtures.revoke("other"),
          new Command.DeletePolicy(POLICY),
          new Command.Write(1, List.of(new Delete(new ValueName("a"), Condition.NONE, true))),
          new Command.RemoveMount(Mount.DEFAULT.path()));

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
      Guard guard = new Guard.ByToken(leader.rulesVersion(), Token.digestOf(request.token()), 0);
      leader.propose(new Proposal(new RequestId(0, 1, request.key()), request.command(), guard));
      if (request.endsEntry()) {
        leader.commit();
      }
    }
    leader.commit();
    for (Command removal : REMOVALS) {
      RequestId id = new RequestId(0, 2, REMOVALS.indexOf(removal));
      leader.propose(new Proposal(id, removal, new Guard.ByRules(leader.rulesVersion())));
      leader.commit();
    }

    assertThat(leader.appended).containsExactlyInAnyOrderElementsOf(REMOVALS);
  }

  private static final class Leader {
    private final ScriptedFollower cluster = new ScriptedFollower();
    private final DiskReserve reserve = new DiskReserve("n1", () -> new DiskSpace(50, 100));
    private final List<Proposal> entry = new ArrayList<>();
    private final List<Command> appended = new ArrayList<>();

    Leader() {
      Token parent = AccessFixtures.token("parent", "app", false);
      Token child =
          Token.issue(Token.digestOf("child"), parent.spec(), Optional.of(parent.digest()), 0);
      List.of(parent, child, AccessFixtures.token("other", "app", false))
          .forEach(token -> cluster.commitElsewhere(AccessFixtures.create(token)));
      cluster.commitElsewhere(new Command.PutPolicy(Policy.of(POLICY, List.of())));
      cluster.succeed(
          cluster.member.writes.put(new Edit.Store(path("a"), Condition.NONE, "", Bytes.EMPTY)));
    }

    long rulesVersion() {
      return new State(cluster.leaderStore).rulesVersion();
    }

    void propose(Proposal proposal) {
      if (reserve.admit(proposal, cluster.leaderStore).isEmpty()) {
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
