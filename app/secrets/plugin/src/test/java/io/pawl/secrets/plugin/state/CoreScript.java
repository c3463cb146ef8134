// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.state;

import static io.pawl.domain.fault.CoreError.WRITE_LIMIT_EXCEEDED;
import static io.pawl.domain.machine.WriteLimits.MAX_KEY_BYTES;
import static io.pawl.domain.machine.WriteLimits.MAX_ROW_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.arbitrary.KeyFixtures;
import io.pawl.domain.commit.Claim;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.commit.CommitSlice;
import io.pawl.domain.commit.Footprint;
import io.pawl.domain.commit.Read;
import io.pawl.domain.commit.SealedRows;
import io.pawl.domain.commit.Write;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.ExpireResults;
import io.pawl.domain.machine.Noop;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Upgrade;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.state.model.SystemUnderTest;
import io.pawl.secrets.plugin.state.GoldenApplication.Fill;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Write limits, transactions, claims and the expiry of results. */
final class CoreScript extends Script {
  /** More than one expiry removes. */
  private static final int RESULTS = 300;

  private static final int APPLY_WEIGHT = 1000;

  private byte writeCount;

  CoreScript(SystemUnderTest system) {
    super(system);
  }

  @Override
  void play() {
    accept(KeyFixtures.bootstrap(KeyFixtures.STORAGE, KeyFixtures.RAFT));
    exceedLimits();
    commitAndReseal();
    checkReads();
    refuseWholeCommits();
    claim();
    expireResults();
    var unused =
        system.restoreFromBackup(
            KeyFixtures.bootstrap(new DekId(10), new DekId(11)), /* keepTokens= */ false);
    accept(put("unchanged", row("unchanged")));
  }

  private void exceedLimits() {
    Command longKey = new Fill(1, MAX_KEY_BYTES + 1, 0);
    accept(new Upgrade(ClusterVersion.SUPPORTED, List.of()));
    refuse(WRITE_LIMIT_EXCEEDED, proposal(longKey));
    refuse(WRITE_LIMIT_EXCEEDED, proposal(new Fill(1, 20, MAX_ROW_BYTES + 1)));
    refuse(WRITE_LIMIT_EXCEEDED, proposal(new Fill(120, 20, 1 << 20)));
    refuse(
        CoreError.ENTRY_FULL,
        proposal(new Fill(1, MAX_KEY_BYTES, MAX_ROW_BYTES)),
        proposal(new Fill(119, 20, 1 << 20)));
    accept(new Fill(1, MAX_KEY_BYTES, 0));
  }

  private void commitAndReseal() {
    Read absent = Read.Row.of(note("unchanged"), Optional.empty());
    Read empty = Read.Range.of(note("a"), note("z"), new TreeMap<>());
    refuse(
        CoreError.TRANSACTION_CONFLICT,
        proposal(put("unchanged", absent, empty)),
        proposal(put("phantom", empty)));
    refuse(CoreError.TRANSACTION_CONFLICT, proposal(put("unchanged", absent)));
    accept(put("overwritten"));
    accept(put("removed"));

    Command late = put("late");
    accept(rotation(new DekId(9)));
    refuse(CoreError.KEY_REPLACED, proposal(late));
    refuse(new KeyChange.Retire(KeyFixtures.STORAGE));

    Command reseal =
        new CommitSlice()
            .outdated(state(), KeyFixtures.STORAGE::equals, 0)
            .findFirst()
            .flatMap(batch -> batch.replace(old -> Optional.of(envelope(2))))
            .orElseThrow();
    accept(put("overwritten"));
    accept(remove("removed"));
    accept(reseal);
    accept(new KeyChange.Retire(KeyFixtures.STORAGE));
  }

  private void checkReads() {
    accept(put("b"));
    accept(put("d"));
    Read row = row("b");
    Read range = range("b", "e");
    accept(put("a"));
    accept(put("e"));
    accept(put("result", row, range));

    conflict(row, put("b"));
    conflict(row("a"), remove("a"));
    conflict(range("b", "e"), put("b"));
    conflict(range("b", "e"), put("c"));
    conflict(range("b", "e"), remove("d"));
  }

  private void conflict(Read read, Commit change) {
    refuse(CoreError.TRANSACTION_CONFLICT, proposal(change), proposal(put("result", read)));
  }

  private void refuseWholeCommits() {
    Proposal insert = proposal(put("f", row("f")));
    refuse(CoreError.TRANSACTION_CONFLICT, proposal(put("f")), insert);
    accept(remove("f"));
    // The read holds again, but a retry gets the stored result.
    refuse(CoreError.TRANSACTION_CONFLICT, insert);

    List<Write> writes = List.of(write("g"), write("h".repeat(MAX_KEY_BYTES)));
    refuse(WRITE_LIMIT_EXCEEDED, proposal(new Commit(List.of(), writes, APPLY_WEIGHT)));
    accept(remove("g"));
  }

  /** A claim changes no outcome, so a commit without one can still overtake it. */
  private void claim() {
    Footprint footprint = Footprint.of(Stream.of(Footprint.rangeOf(note("claimed"))));
    List<Read> absent = List.of(row("claimed"));
    accept(new Claim(/* id= */ 1, /* node= */ 2, /* turnMillis= */ 100, footprint, footprint));
    accept(put("claimed"));
    refuse(new Commit(absent, List.of(write("claimed")), APPLY_WEIGHT, Optional.of(1L)));
    accept(
        new Commit(
            List.of(row("claimed")), List.of(write("claimed")), APPLY_WEIGHT, Optional.of(1L)));
  }

  private Read row(String key) {
    return Read.Row.of(note(key), state().get(note(key)));
  }

  private Read range(String from, String to) {
    TreeMap<Bytes, Read.Range.Stamp> rows = new TreeMap<>();
    system
        .rows()
        .scanRange(
            note(from),
            note(to),
            (key, row) -> {
              rows.put(key, Read.Range.Stamp.of(row));
              return true;
            });
    return Read.Range.of(note(from), note(to), rows);
  }

  private Commit put(String key, Read... reads) {
    return new Commit(List.of(reads), List.of(write(key)), APPLY_WEIGHT);
  }

  private static Commit remove(String key) {
    return new Commit(List.of(), List.of(Write.remove(note(key))), APPLY_WEIGHT);
  }

  /** Uses a new nonce, which gives the row a new version. */
  private Write write(String key) {
    byte[] envelope = envelope(1).toArray();
    envelope[Envelope.HEADER_LENGTH - 1] = ++writeCount;
    return new Write(note(key), Optional.of(Bytes.wrap(envelope)));
  }

  private static Bytes note(String key) {
    return SealedRows.prefixOf("notes").concat(Bytes.utf8(key));
  }

  private void expireResults() {
    List<Proposal> old = Stream.generate(() -> proposal(new Noop())).limit(RESULTS).toList();
    system.apply(old).forEach(result -> result.orThrow());
    long revision = state().revision();
    accept(new ExpireResults(revision, 0));
    refuse(CoreError.REQUEST_FORGOTTEN, old.get(0));
    accept(new ExpireResults(revision, revision));
    accept(new ExpireResults(revision, revision));
    assertThat(state().all(Bytes.utf8("!result|"), (key, row) -> key)).hasSize(3);
  }
}
