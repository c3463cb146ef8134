// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.restore;

import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.TestFeatures.TRANSIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.machine.WriteLimits;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.registry.Incarnation;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.Register;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.registry.WriterTable;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.transit.state.TransitTable;
import io.pawl.secrets.features.transit.state.TransitVersion;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryRestore;
import io.pawl.secrets.server.spi.Feature;
import io.pawl.secrets.server.spi.Host;
import io.pawl.secrets.server.state.restore.RestoreTable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A step that is refused after the commit point would leave a restore unable to end. */
final class RestoreLimitsTest {
  private static final Bytes TABLE = Bytes.utf8("long|");

  private static final class TestCommands implements Feature {
    @Override
    public Slice slice() {
      return schema -> {
        schema.tables(List.of(TableSpec.index(TABLE)));

        schema.command(AddWriters.OPCODE, in -> new AddWriters(new DekId(in.u32("key"))));
      };
    }

    @Override
    public void install(Host host) {}
  }

  private record AddWriters(DekId key) implements Command {
    static final int OPCODE = 0x81;
    static final int COUNT = 1000;

    @Override
    public StoredResult decide(CommandTransaction tx) {
      for (int node = 1; node <= COUNT; node++) {
        Registration writer =
            new Registration(key, new NodeId(node), new LocalEpoch(0), new Incarnation(1, 1));
        new Register(writer).decide(tx).toResult().orThrow();
      }
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      out.u8(OPCODE).u32(key.value());
    }
  }

  @Test
  void a_backup_with_a_row_beyond_the_write_limits_is_rejected_before_the_row_is_staged() {
    InMemoryApi api = new InMemoryApi(List.of(KV, new TestCommands()));
    // A row can be older than the write limits.
    api.plantRow(TABLE.concat(Bytes.wrap(new byte[WriteLimits.MAX_KEY_BYTES])), Bytes.EMPTY);
    Bytes backup = InMemoryRestore.backUp(api);
    InMemoryRestore restore = new InMemoryRestore(api, backup, /* keepTokens= */ false);

    restore
        .upload(backup.length())
        .expect(413, "WRITE_LIMIT_EXCEEDED", "965 bytes", "pawl init --from");

    assertThat(api.states()).allMatch(state -> RestoreTable.batchesStaged(state) == 0);
    restore.freeze().expect(400);
  }

  /** A version is removed with a mount that is not kept, or to make way for the backup's. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("long")
  void a_restore_removes_more_writers_than_one_command_may(boolean backupHasTheKey) {
    InMemoryApi api = new InMemoryApi(List.of(KV, TRANSIT, new TestCommands()));
    api.operator.post("sys/mounts/m", "type", backupHasTheKey ? "transit" : "kv-v2").expect(204);
    List<DekId> backedUp = backupHasTheKey ? createVersions(api) : List.of();
    Bytes backup = InMemoryRestore.backUp(api);
    if (backupHasTheKey) {
      api.operator.post("m/keys/k/config", "deletion_allowed", true).expect(200);
      api.operator.send("DELETE", "m/keys/k", "").expect(204);
    } else {
      api.operator.send("DELETE", "sys/mounts/m", "").expect(204);
      api.operator.post("sys/mounts/m", "type", "transit").expect(204);
    }
    List<DekId> live = createVersions(api);
    live.forEach(id -> api.commit(List.of(new AddWriters(id))));
    InMemoryRestore restore = new InMemoryRestore(api, backup, /* keepTokens= */ false);
    restore.upload(backup.length()).expect(200);

    restore.commitDestroyingKeys().expect(200);
    api.runJobs();

    for (State state : api.states()) {
      assertThat(RestoreTable.current(state)).isEmpty();
      assertThat(versionsIn(state)).isEqualTo(backedUp);
      assertThat(live)
          .allMatch(id -> WriterTable.list(state, id, Optional.empty()).items().isEmpty());
    }
  }

  private static List<DekId> createVersions(InMemoryApi api) {
    api.operator.post("m/keys/k").expect(200);
    for (int i = 0; i < WriteLimits.MAX_CHANGES / AddWriters.COUNT; i++) {
      api.operator.post("m/keys/k/rotate").expect(200);
    }
    api.advance(Duration.ofSeconds(1));
    return versionsIn(api.states().get(0));
  }

  private static List<DekId> versionsIn(State state) {
    return TransitTable.allVersions(state).map(TransitVersion::id).toList();
  }
}
