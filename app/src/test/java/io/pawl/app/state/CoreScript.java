// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.state;

import static io.pawl.app.state.GoldenApplication.NOTES;
import static io.pawl.domain.fault.CoreError.WRITE_LIMIT_EXCEEDED;
import static io.pawl.domain.machine.WriteLimits.MAX_KEY_BYTES;
import static io.pawl.domain.machine.WriteLimits.MAX_ROW_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.features.state.model.SystemUnderTest;
import io.pawl.app.state.GoldenApplication.Fill;
import io.pawl.app.state.GoldenApplication.Put;
import io.pawl.domain.arbitrary.KeyFixtures;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.ExpireResults;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.registry.Ciphertext;
import io.pawl.domain.registry.KeyChange;
import io.pawl.domain.row.Rows;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Write limits, application versions, sealed tables and the expiry of results. */
final class CoreScript extends Script {
  /** More than one expiry removes. */
  private static final int RESULTS = 300;

  CoreScript(SystemUnderTest system) {
    super(system);
  }

  @Override
  void play() {
    accept(KeyFixtures.bootstrap(KeyFixtures.STORAGE, KeyFixtures.RAFT));
    exceedLimits();
    reseal();
    expireResults();
  }

  private void exceedLimits() {
    Command longKey = new Fill(1, MAX_KEY_BYTES + 1, 0);
    accept(new Command.Upgrade(ClusterVersion.V3, List.of()));
    accept(longKey);
    accept(new Command.Upgrade(ClusterVersion.SUPPORTED, List.of()));
    refuse(WRITE_LIMIT_EXCEEDED, proposal(longKey));
    refuse(WRITE_LIMIT_EXCEEDED, proposal(new Fill(1, 20, MAX_ROW_BYTES + 1)));
    refuse(WRITE_LIMIT_EXCEEDED, proposal(new Fill(120, 20, 1 << 20)));
    refuse(
        CoreError.ENTRY_FULL,
        proposal(new Fill(1, MAX_KEY_BYTES, MAX_ROW_BYTES)),
        proposal(new Fill(119, 20, 1 << 20)));
    accept(new Fill(1, MAX_KEY_BYTES, 0));
  }

  private void reseal() {
    refuse(CoreError.UPGRADE_REQUIRED, proposal(new Put(NOTES.name(), note("early"))));
    accept(new Command.Upgrade(ClusterVersion.ofApplication(1), List.of()));
    accept(new Put(NOTES.name(), note("unchanged")));
    accept(new Put(NOTES.name(), note("overwritten")));
    refuse(CoreError.INPUT_MALFORMED, proposal(new Put("other", note("misplaced"))));
    Command late = new Put(NOTES.name(), note("late"));

    accept(KeyFixtures.rotation(Purpose.STORAGE, new DekId(9)));
    refuse(CoreError.KEY_REPLACED, proposal(late));
    refuse(new KeyChange.Retire(KeyFixtures.STORAGE));
    Command reseal =
        NOTES
            .outdated(state(), KeyFixtures.STORAGE::equals, 0)
            .findFirst()
            .flatMap(batch -> batch.replace(old -> Optional.of(envelope(2))))
            .orElseThrow();
    accept(new Put(NOTES.name(), note("overwritten")));
    accept(reseal);
    accept(new KeyChange.Retire(KeyFixtures.STORAGE));
  }

  private Ciphertext note(String key) {
    ByteWriter out = new ByteWriter().string(NOTES.name()).blob(Bytes.utf8(key)).blob(envelope(1));
    return Rows.parse(out.toBytes(), Ciphertext::read);
  }

  private void expireResults() {
    List<Proposal> old =
        Stream.generate(() -> proposal(new Command.Noop())).limit(RESULTS).toList();
    system.apply(old).forEach(result -> result.orThrow());
    long revision = state().revision();
    accept(new ExpireResults(revision, 0));
    refuse(CoreError.REQUEST_FORGOTTEN, old.get(0));
    accept(new ExpireResults(revision, revision));
    accept(new ExpireResults(revision, revision));
    assertThat(state().all(Bytes.utf8("!result|"), (key, row) -> key)).hasSize(3);
  }
}
