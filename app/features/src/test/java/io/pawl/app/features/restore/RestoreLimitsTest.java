// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.restore;

import static io.pawl.app.features.TestFeatures.KV;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.server.http.InMemoryApi;
import io.pawl.app.server.http.InMemoryRestore;
import io.pawl.app.server.spi.Feature;
import io.pawl.app.server.spi.Host;
import io.pawl.app.server.state.restore.RestoreTable;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.StoredResult;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.Transaction;
import io.pawl.domain.machine.WriteLimits;
import io.pawl.domain.row.Table;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A step that is refused after the commit point would leave a restore unable to end. */
final class RestoreLimitsTest {
  private static final Bytes TABLE = Bytes.utf8("long|");

  private static final class LongKeys implements Feature {
    @Override
    public Slice slice() {
      return schema -> {
        schema.tables(List.of(Table.index(TABLE)));
        schema.command(PutLongKey.OPCODE, in -> new PutLongKey());
      };
    }

    @Override
    public void install(Host host) {}
  }

  private record PutLongKey() implements Command {
    static final int OPCODE = 0x80;

    @Override
    public StoredResult decide(Transaction tx) {
      tx.put(TABLE.concat(Bytes.wrap(new byte[WriteLimits.MAX_KEY_BYTES])), Bytes.EMPTY);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      out.u8(OPCODE);
    }
  }

  @Test
  void a_backup_with_a_row_beyond_the_write_limits_is_rejected_before_the_row_is_staged() {
    InMemoryApi api = new InMemoryApi(List.of(KV, new LongKeys()), ClusterVersion.V3);
    api.commit(List.of(new PutLongKey()));
    Bytes backup = InMemoryRestore.backUp(api);
    InMemoryRestore restore = new InMemoryRestore(api, backup, /* keepTokens= */ false);

    restore
        .upload(backup.length())
        .expect(413, "WRITE_LIMIT_EXCEEDED", "965 bytes", "pawl init --from");

    assertThat(api.states()).allMatch(state -> RestoreTable.batchesStaged(state) == 0);
    restore.freeze().expect(400);
  }
}
