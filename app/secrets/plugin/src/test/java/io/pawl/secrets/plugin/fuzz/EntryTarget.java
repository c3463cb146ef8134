// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.testkit.InMemoryStore;
import io.pawl.secrets.features.state.RowCodecs;
import io.pawl.secrets.plugin.Features;
import java.util.ArrayList;
import java.util.List;

/**
 * Log entries. One that decodes must encode to the same bytes. It must also apply without throwing,
 * and write only rows that can be read back, because anything else would halt every member.
 */
final class EntryTarget implements FuzzTarget {
  @Override
  public List<Bytes> seeds() {
    List<Bytes> seeds = new ArrayList<>();
    seeds.add(Proposal.encode(Samples.LOG));
    for (Proposal applied : Samples.LOG) {
      RequestId unused = new RequestId(0, 1, 1);
      seeds.add(Proposal.encode(List.of(new Proposal(unused, applied.command()))));
    }
    return seeds;
  }

  @Override
  public void test(Bytes input) {
    Errors.unlessRejected(Features.CATALOG.decodeEntry(input))
        .ifPresent(
            entry -> {
              assertThat(Proposal.encode(entry)).isEqualTo(input);
              apply(new InMemoryStore(), entry);
              apply(Samples.store(), entry);
            });
  }

  private static void apply(InMemoryStore store, List<Proposal> entry) {
    assertThat(Samples.apply(store, entry)).hasSameSizeAs(entry);
    Samples.rows(store)
        .forEach((key, row) -> assertThat(RowCodecs.reencode(key, row)).isEqualTo(row));
  }
}
