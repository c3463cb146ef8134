// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.restore;

import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.TestFeatures.TRANSIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.arbitrary.KeyFixtures;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.ExpireResults;
import io.pawl.domain.machine.Noop;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import io.pawl.domain.machine.StatePage;
import io.pawl.domain.machine.Upgrade;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.registry.Register;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import io.pawl.ports.peers.RowCount;
import io.pawl.secrets.features.TestFeatures;
import io.pawl.secrets.server.AccessFixtures;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.http.InMemoryRestore;
import io.pawl.secrets.server.service.restore.RestoreJob;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyChange;
import io.pawl.secrets.server.state.restore.RestoreChange;
import io.pawl.secrets.server.state.restore.RestoreSlice;
import io.pawl.secrets.server.state.restore.Row;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a restore keeps, drops and refuses. */
final class RestoreRulesTest {
  private final InMemoryApi api = new InMemoryApi(List.of(KV, TRANSIT));
  private final Client operator = api.operator;

  RestoreRulesTest() {
    put("backed up").expect(204);
  }

  private Reply put(String value) {
    return operator.send("PUT", "values/db", value);
  }

  private InMemoryRestore stage() {
    Bytes backup = InMemoryRestore.backUp(api);
    InMemoryRestore restore = new InMemoryRestore(api, backup, /* keepTokens= */ false);
    restore.upload(backup.length()).expect(200);
    return restore;
  }

  private State state() {
    api.advance(Duration.ofSeconds(1));
    return api.states().get(0);
  }

  private DekId rotate() {
    DekId old = KeyTable.activeStorageKey(state()).orElseThrow();
    operator.post("keys", "purpose", "storage").expect(200);
    return old;
  }

  private Result retire(DekId key) {
    return StateMachine.dryRun(state(), new KeyChange.Retire(key)).result().toResult();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void the_tokens_of_the_backup_are_kept_on_request_and_later_ones_never(boolean keepTokens) {
    Client earlier = api.withToken(operator.post("auth/token/create"));
    Bytes backup = InMemoryRestore.backUp(api);
    Client later = api.withToken(operator.post("auth/token/create"));

    InMemoryRestore.run(api, backup, keepTokens);

    earlier.get("values/db").expect(keepTokens ? 200 : 401);
    later.get("values/db").expect(401);
  }

  @Test
  void the_secret_keys_of_a_backup_count_toward_the_row_limit() {
    for (int i = 0; i < 10; i++) {
      operator
          .post("sys/policies/acl/p" + i, "policy", "path \"a\" { capabilities = [\"read\"] }")
          .expect(204);
    }
    Bytes backup = InMemoryRestore.backUp(api);
    api.reportRows(new RowCount(0, 100, /* overhead= */ 90));

    new InMemoryRestore(api, backup, /* keepTokens= */ false)
        .upload(backup.length())
        .expect(507, "ROW_LIMIT_REACHED", "more than 40 rows");
  }

  @Test
  void a_backup_with_more_rows_than_a_member_has_memory_for_is_not_staged() {
    for (int i = 0; i < 20; i++) {
      operator.send("PUT", "values/" + i, "").expect(204);
    }
    Bytes backup = InMemoryRestore.backUp(api);
    api.reportRows(new RowCount(0, 100, /* overhead= */ 0));
    InMemoryRestore restore = new InMemoryRestore(api, backup, /* keepTokens= */ false);

    api.reportRows(new RowCount(0, 100, /* overhead= */ 90));
    restore.upload(backup.length()).expect(507, "ROW_LIMIT_REACHED", "more than 40 rows");

    assertThat(restore.freeze().status()).isNotEqualTo(200);
    restore.abandon().expect(200);
    api.runJobs();
    api.reportRows(new RowCount(100, 100, /* overhead= */ 30));
    InMemoryRestore.run(api, backup, /* keepTokens= */ false);
  }

  @Test
  void a_denial_survives_but_cached_permissions_do_not() {
    Client intruder = api.withCertificate("intruder");
    Client newcomer = api.withCertificate("newcomer");
    operator.post("access/app:intruder", "level", "write", "prefix", "").expect(200);
    Bytes backup = InMemoryRestore.backUp(api);
    operator.send("DELETE", "access/intruder", "").expect(200);
    operator.post("access/app:newcomer", "level", "write", "prefix", "").expect(200);
    newcomer.race("GET", "values/db", "").forEach(reply -> reply.expect(200));

    InMemoryRestore.run(api, backup, /* keepTokens= */ true);

    intruder.race("GET", "values/db", "").forEach(reply -> reply.expect(403, "pawl deny"));
    newcomer.race("GET", "values/db", "").forEach(reply -> reply.expect(403));
  }

  @Test
  void a_backup_that_denies_the_restoring_operator_is_refused() {
    Client other =
        api.withToken(operator.post("tokens", "name", "b", "operator", true).text("token"));
    other.send("DELETE", "access/ops", "").expect(200);
    Bytes backup = InMemoryRestore.backUp(api);
    other.post("access/ops?restore=true").expect(200);

    new InMemoryRestore(api, backup, /* keepTokens= */ false)
        .upload(backup.length())
        .expect(403, "lock you out");

    operator.get("values/db").expect(200);
  }

  @Test
  void a_backup_whose_key_has_been_retired_restores_without_reviving_it() {
    operator.post("sys/mounts/transit", "type", "transit").expect(204);
    String ciphertext =
        operator.post("transit/encrypt/k", "plaintext", "aGk=").text("data.ciphertext");
    Bytes backup = InMemoryRestore.backUp(api);
    DekId old = rotate();
    api.runJobs();
    api.commit(List.of(new KeyChange.Retire(old)));
    KeyRing ring = KeyTable.ring(state()).orElseThrow();

    InMemoryRestore.run(api, backup, /* keepTokens= */ false);

    assertThat(KeyTable.ring(state())).contains(ring);
    assertThat(KeyTable.isRetired(state(), old)).isTrue();
    assertThat(KeyTable.ciphertextsUnder(state(), ring.activeStorage())).isEqualTo(2);
    operator.get("values/db").expect(200, "backed up");
    operator.post("transit/decrypt/k", "ciphertext", ciphertext).expect(200, "aGk=");

    DekId restoredUnder = rotate();
    api.runJobs();
    retire(restoredUnder).orThrow();
  }

  @Test
  void staged_envelopes_keep_their_key_from_being_retired() {
    InMemoryRestore restore = stage();
    operator.send("DELETE", "values/db?history=true", "").expect(204);
    DekId key = rotate();

    assertThat(retire(key)).isInstanceOf(Result.Refused.class);

    restore.abandon().expect(200);
    api.runJobs();
    retire(key).orThrow();
  }

  /** Otherwise, a search of the log for repeated nonces would miss them. */
  @Test
  void a_staged_batch_exposes_its_envelopes() {
    var unused = stage();

    assertThat(api.proposals())
        .map(Proposal::command)
        .filteredOn(RestoreChange.Stage.class::isInstance)
        .flatMap(Command::envelopes)
        .hasSize(1);
  }

  @Test
  void a_rotation_interrupts_an_upload_so_that_old_keys_gain_no_data() {
    Bytes backup = InMemoryRestore.backUp(api);
    InMemoryRestore restore = new InMemoryRestore(api, backup, /* keepTokens= */ false);
    var unused = rotate();

    restore.upload(backup.length()).expect(409, "RESTORE_INTERRUPTED", "rotated");
  }

  @Test
  void a_freeze_stops_writes_until_it_is_no_longer_renewed() {
    InMemoryRestore restore = stage();
    for (int i = 0; i < 5; i++) {
      restore.freeze().expect(200);
      api.runJobs();
    }
    put("refused").expect(503, "RESTORE_IN_PROGRESS");
    operator.get("values/db").expect(200, "backed up");
    InMemoryRestore.begin(api, 1, false).expect(503, "RESTORE_IN_PROGRESS");

    api.advance(RestoreJob.MAX_IDLE);
    api.runJobs();

    put("accepted").expect(204);
    restore.commit().expect(409, "RESTORE_INTERRUPTED");
    restore.freeze().expect(409, "RESTORE_INTERRUPTED");
  }

  @Test
  void a_freeze_holds_back_only_the_commands_whose_effect_a_restore_would_lose() {
    stage().freeze().expect(200);
    State frozen = state();
    DekId ringKey = KeyTable.activeStorageKey(frozen).orElseThrow();
    DekId otherKey = new DekId(ringKey.value() ^ 0x100);
    Predicate<Command> isHeldBack =
        command -> RestoreSlice.refusalDuringRestore(frozen, command).isPresent();

    assertThat(
            List.of(
                new Register(KeyFixtures.registration(ringKey, 1)),
                new KeyChange.ScheduleRotation(0),
                new Upgrade(ClusterVersion.SUPPORTED, List.of()),
                new Noop(),
                new ExpireResults(0, 0),
                AccessFixtures.deny("app")))
        .noneMatch(isHeldBack);
    assertThat(
            List.of(
                new Register(KeyFixtures.registration(otherKey, 1)),
                new PolicyChange.Put(Policy.DEFAULT),
                AccessFixtures.revoke("x")))
        .allMatch(isHeldBack);
  }

  @Test
  void only_a_complete_backup_can_be_frozen_and_only_a_frozen_one_committed() {
    Bytes backup = InMemoryRestore.backUp(api);
    InMemoryRestore restore = new InMemoryRestore(api, backup, /* keepTokens= */ false);
    restore.upload(backup.length() - 1).expect(200);
    restore.freeze().expect(400);
    restore.upload(1).expect(200);
    restore.commit().expect(400);
  }

  @Test
  void a_committed_restore_serves_nothing_and_cannot_be_abandoned() {
    InMemoryRestore restore = stage();
    restore.freeze().expect(200);
    restore.commit().expect(200);

    operator.get("values/db").expect(503, "RESTORE_IN_PROGRESS");
    restore.abandon().expect(503);
    assertThat(operator.exchange("GET", "/readyz", "").status()).isEqualTo(503);
    assertThatThrownBy(() -> InMemoryRestore.backUp(api)).hasMessageContaining("RESTORE_IN_PROG");
    assertThat(restore.outcome()).isEqualTo("committed");
  }

  @Test
  void a_watch_cannot_resume_across_a_restore() {
    long revision = state().revision();

    InMemoryRestore.run(api, InMemoryRestore.backUp(api), /* keepTokens= */ false);

    operator.get("changes?after=" + revision).expect(410);
  }

  @Test
  void clearing_continues_where_its_previous_step_ended() {
    Bytes backup = InMemoryRestore.backUp(api);
    String page = "x".repeat(StatePage.MAX_BYTES);
    IntStream.range(0, 20).forEach(i -> operator.send("PUT", "values/" + i, page).expect(204));

    InMemoryRestore.run(api, backup, /* keepTokens= */ false);

    assertThat(InMemoryRestore.backUp(api).length()).isLessThan(StatePage.MAX_BYTES);
  }

  @Test
  void a_batch_cannot_write_the_key_ring() {
    List<Row> rows =
        List.of(new Row(KeyRingCodec.KEY, state().get(KeyRingCodec.KEY).orElseThrow()));
    Bytes command = new RestoreChange.Stage(1, 0, Optional.empty(), rows, List.of()).encode();

    assertThat(TestFeatures.CATALOG.decodeCommand(command)).isInstanceOf(Decoded.Malformed.class);
  }

  @Test
  void a_batch_cannot_make_the_revision_overflow() {
    Bytes command =
        new RestoreChange.Stage(1, 0, Optional.of(Long.MAX_VALUE), List.of(), List.of()).encode();

    assertThat(TestFeatures.CATALOG.decodeCommand(command)).isInstanceOf(Decoded.Malformed.class);
  }

  @Test
  void a_restore_needs_only_the_rough_time_and_finishes_without_any() {
    api.disputeClocks(Duration.ofSeconds(20));
    InMemoryRestore restore = stage();
    restore.freeze().expect(200);
    restore.commit().expect(200);

    api.disputeClocks(Duration.ofDays(1));
    api.runJobs();

    assertThat(restore.outcome()).isEqualTo("finished");
  }
}
