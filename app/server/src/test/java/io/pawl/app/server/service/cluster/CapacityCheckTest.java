// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.service.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.node.capacity.CapacityCheck;
import io.pawl.app.server.AccessFixtures;
import io.pawl.app.server.InMemoryMember;
import io.pawl.app.server.Notes;
import io.pawl.app.server.NotesSlice;
import io.pawl.app.server.NotesSlice.Purge;
import io.pawl.app.server.ScriptedFollower;
import io.pawl.app.server.state.access.AccessGuard;
import io.pawl.app.server.state.access.Premise;
import io.pawl.app.server.state.mount.MountChange;
import io.pawl.app.server.state.policy.Policy;
import io.pawl.app.server.state.policy.PolicyChange;
import io.pawl.app.server.state.policy.PolicyName;
import io.pawl.app.server.state.restore.RestoreChange;
import io.pawl.app.server.state.token.TokenChange;
import io.pawl.domain.key.DekId;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.LogPosition;
import io.pawl.domain.log.RequestId;
import io.pawl.domain.log.Result;
import io.pawl.domain.log.Result.Refused;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Guard;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.registry.KeyTable;
import io.pawl.domain.registry.Register;
import io.pawl.domain.writer.Incarnation;
import io.pawl.domain.writer.LocalEpoch;
import io.pawl.domain.writer.NodeId;
import io.pawl.domain.writer.Registration;
import io.pawl.ports.log.Member;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.log.ReplicatedLog;
import io.pawl.ports.peers.DiskSpace;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Report;
import io.pawl.ports.peers.RowCount;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CapacityCheckTest {
  private static final DiskSpace AMPLE = new DiskSpace(100, 100);
  private static final DiskSpace LOW = new DiskSpace(50, 100);
  private static final DiskSpace EXHAUSTED = new DiskSpace(49, 100);
  private static final RowCount FEW_ROWS = RowCount.of(99, 100, 0);
  private static final RowCount TOO_MANY_ROWS = RowCount.of(100, 100, 0);
  private static final Member FOLLOWER = new Member("n2-1", "a:1", "a:2");
  private static final Command PURGE = new Purge("a");
  private static final Command DENY = AccessFixtures.deny("app");

  private final ScriptedFollower cluster = new ScriptedFollower(List.of(Notes.FEATURE));
  private final Notes notes = cluster.member.server.require(Notes.class);
  private DiskSpace space = LOW;
  private RowCount rows = FEW_ROWS;
  private final CapacityCheck capacity = new CapacityCheck("n1", () -> space, () -> rows);
  private long requests;

  @BeforeEach
  void storeNotes() {
    cluster.succeed(notes.put("a", ""));
    cluster.succeed(notes.put("b", ""));
  }

  private Proposal byClient(Command command) {
    return new Proposal(new RequestId(0, 7, ++requests), command, guard(List.of()));
  }

  private static Guard guard(List<Premise> premises) {
    return new AccessGuard.ByPremises(0, premises, Optional.empty());
  }

  private Optional<Result> admit(Proposal proposal) {
    return capacity.admit(proposal, cluster.leader.readableState());
  }

  private String outcome(Proposal proposal) {
    return admit(proposal)
        .map(result -> result instanceof Refused refused ? refused.sentinel().name() : "replayed")
        .orElse("appended");
  }

  private Command registration() {
    return registration(KeyTable.activeStorageKey(cluster.leader.readableState()).orElseThrow());
  }

  private static Command registration(DekId key) {
    return new Register(
        new Registration(key, new NodeId(1), new LocalEpoch(1), new Incarnation.Present(1, 1)));
  }

  @Test
  void a_mount_can_be_removed_and_swept_to_free_space() {
    Command sweep = new MountChange.Sweep(0, List.of());

    assertThat(List.of(new MountChange.Remove("secret/"), sweep))
        .map(it -> outcome(byClient(it)))
        .containsOnly("appended");
    space = EXHAUSTED;
    assertThat(outcome(byClient(sweep))).isEqualTo("DISK_SPACE_LOW");
  }

  @Test
  void nothing_that_a_client_can_repeat_is_appended() {
    List<Command> commands =
        List.of(
            cluster.commandOf(notes.put("a", "")),
            cluster.commandOf(cluster.member.tokens.loginWithCertificate("")),
            registration(),
            new Purge("none"),
            new RestoreChange.Begin(),
            AccessFixtures.create(AccessFixtures.token("x", "app", false)),
            new PolicyChange.Put(Policy.DEFAULT));

    assertThat(commands).map(it -> outcome(byClient(it))).containsOnly("DISK_SPACE_LOW");
    space = AMPLE;
    assertThat(commands).map(it -> outcome(byClient(it))).containsOnly("appended");
  }

  @Test
  void a_purge_that_would_be_settled_without_effect_is_not_appended() {
    Proposal earlier = byClient(new Purge("b"));
    cluster.commit(earlier);
    Guard stale = guard(List.of(new Premise.Mounted("removed/", 9, NotesSlice.MOUNT.type())));

    assertThat(outcome(new Proposal(earlier.id(), PURGE))).isEqualTo("replayed");
    assertThat(outcome(new Proposal(new RequestId(999, 0, 0), PURGE))).isEqualTo("NO_LEADER");
    assertThat(outcome(new Proposal(new RequestId(0, 0, 0), PURGE, stale)))
        .isEqualTo("AUTHORIZATION_STALE");
  }

  @Test
  void only_one_of_several_concurrent_purges_is_appended() {
    Proposal first = byClient(new Purge("b"));
    assertThat(outcome(first)).isEqualTo("appended");
    assertThat(outcome(byClient(first.command()))).isEqualTo("NO_LEADER");

    cluster.commit(first);
    assertThat(outcome(byClient(PURGE))).isEqualTo("appended");
    capacity.observe(List.of());
    assertThat(outcome(byClient(PURGE))).as("while the first is in flight").isEqualTo("NO_LEADER");
    capacity.observe(List.of());
    assertThat(outcome(byClient(PURGE))).as("after the first was lost").isEqualTo("appended");
  }

  @Test
  void below_the_floor_only_revocations_and_the_registrations_of_members_are_appended() {
    cluster.commitElsewhere(AccessFixtures.create(AccessFixtures.token("x", "app", false)));
    capacity.observe(List.of(report(EXHAUSTED)));

    assertThat(outcome(byClient(PURGE))).isEqualTo("DISK_SPACE_LOW");
    assertThat(
            List.of(
                byClient(DENY),
                new Proposal(new RequestId(0, 0, 0), new Command.Noop()),
                byClient(new PolicyChange.Delete(PolicyName.ownedBy("app"))),
                byClient(AccessFixtures.revoke("x")),
                new Proposal(new RequestId(0, 0, 0), registration())))
        .map(this::outcome)
        .containsOnly("appended");
  }

  @Test
  void a_member_cannot_register_under_a_key_outside_the_ring() {
    Proposal forTransit = new Proposal(new RequestId(0, 0, 0), registration(new DekId(1)));

    assertThat(outcome(forTransit)).isEqualTo("DISK_SPACE_LOW");
  }

  @Test
  void a_follower_that_is_low_on_space_stops_writes_until_it_has_been_unreachable_for_long() {
    space = AMPLE;
    Proposal write = byClient(registration());
    List<Report> unreachable = List.of(new Report(FOLLOWER, Optional.empty()));

    capacity.observe(List.of(report(LOW)));
    for (int i = 0; i < CapacityCheck.MAX_MISSED_SURVEYS; i++) {
      capacity.observe(unreachable);
    }
    assertThat(admit(write)).get().asString().contains("n2 has 50 bytes");

    capacity.observe(unreachable);
    assertThat(admit(write)).isEmpty();
  }

  /** A member of Pawl 2.0 reports no overhead. */
  @ParameterizedTest
  @CsvSource({
    "99, 25, appended, appended",
    "99, 26, ROW_LIMIT_REACHED, appended",
    "100, 0, ROW_LIMIT_REACHED, appended",
    "110, 24, ROW_LIMIT_REACHED, appended",
    "110, 25, ROW_LIMIT_REACHED, ROW_LIMIT_REACHED",
    "109, , ROW_LIMIT_REACHED, appended",
    "110, , ROW_LIMIT_REACHED, ROW_LIMIT_REACHED",
  })
  void as_rows_are_added_writes_stop_and_then_logins_but_never_what_makes_room(
      long count, @Nullable Long overhead, String ofWrite, String ofLogin) {
    space = AMPLE;
    Command write = cluster.commandOf(notes.put("c", ""));
    Command login = cluster.commandOf(cluster.member.tokens.loginWithCertificate(""));

    capacity.observe(
        List.of(report(AMPLE, new RowCount(count, 100, Optional.ofNullable(overhead)))));

    assertThat(outcome(byClient(write))).isEqualTo(ofWrite);
    assertThat(capacity.writesRefused().isEmpty()).isEqualTo(ofWrite.equals("appended"));
    assertThat(outcome(byClient(login))).isEqualTo(ofLogin);
    assertThat(outcome(byClient(new RestoreChange.Begin()))).isEqualTo("appended");
    assertThat(outcome(byClient(PURGE))).isEqualTo("appended");
    assertThat(outcome(byClient(DENY))).isEqualTo("appended");
  }

  @Test
  void expired_tokens_are_swept_at_the_row_limit() {
    space = AMPLE;
    rows = TOO_MANY_ROWS;

    assertThat(outcome(byClient(new TokenChange.Sweep(0, List.of())))).isEqualTo("appended");
  }

  @Test
  void the_row_limit_does_not_admit_purges_to_an_exhausted_disk() {
    space = EXHAUSTED;
    rows = TOO_MANY_ROWS;
    capacity.observe(List.of(report(AMPLE, TOO_MANY_ROWS)));

    assertThat(outcome(byClient(PURGE))).isEqualTo("DISK_SPACE_LOW");
  }

  @Test
  void the_member_with_the_lowest_row_limit_stops_writes() {
    space = AMPLE;
    Proposal write = byClient(registration());

    capacity.observe(List.of(report(AMPLE, TOO_MANY_ROWS)));
    assertThat(admit(write)).get().asString().contains("n2 has 100 rows");

    capacity.observe(List.of(report(AMPLE, FEW_ROWS)));
    assertThat(admit(write)).isEmpty();
  }

  @Test
  void a_row_count_that_may_precede_a_restore_causes_a_retry_instead_of_a_refusal() {
    space = AMPLE;
    Proposal write = byClient(registration());
    capacity.observe(List.of(report(AMPLE, TOO_MANY_ROWS, cluster.leader.revision())));

    cluster.commitElsewhere(DENY); // Changes the rules, as the last step of a restore does.
    assertThat(outcome(write)).isEqualTo("NO_LEADER");

    capacity.observe(List.of(report(AMPLE, TOO_MANY_ROWS, cluster.leader.revision())));
    assertThat(outcome(write)).isEqualTo("ROW_LIMIT_REACHED");
  }

  static Report report(DiskSpace disk) {
    return report(disk, FEW_ROWS);
  }

  static Report report(DiskSpace disk, RowCount rows) {
    return report(disk, rows, Long.MAX_VALUE);
  }

  private static Report report(DiskSpace disk, RowCount rows, long revision) {
    ReplicatedLog.Status log =
        new ReplicatedLog.Status(MemberRole.FOLLOWER, 1, 1, 1, new LogPosition(1, 1));
    return new Report(
        FOLLOWER,
        Optional.of(
            new MemberStatus(
                FOLLOWER,
                InMemoryMember.CLUSTER,
                log,
                Optional.empty(),
                revision,
                "",
                new MemberStatus.Versions("", ClusterVersion.INITIAL, ClusterVersion.INITIAL),
                "",
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                disk,
                Optional.of(rows),
                Optional.empty(),
                Optional.empty(),
                Optional.empty())));
  }

  @ParameterizedTest(name = "{1} of {0} MiB")
  @CsvSource({"64, 32", "4000, 512", "40000, 2000", "1000000, 4096"})
  void the_default_reserve_scales_with_the_disk_within_bounds(long disk, long reserve) {
    assertThat(CapacityCheck.defaultReserve(disk << 20)).isEqualTo(reserve << 20);
  }
}
