// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.pawl.domain.key.EnvelopeOwner;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.wire.Bytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks what the offline tools and key retirement rely on: a table claims and decodes every row,
 * and the slices count exactly the envelopes in their rows.
 */
public final class RowCheck {
  private final Catalog catalog;

  /** Decoding is a pure function, so a row is decoded again only if it has changed. */
  private final Map<Bytes, CheckedRow> checked = new HashMap<>();

  private record CheckedRow(Bytes content, List<DekId> envelopeKeys) {}

  public RowCheck(Catalog catalog) {
    this.catalog = catalog;
  }

  public void verify(OrderedBytes store) {
    Multiset<DekId> envelopes = HashMultiset.create();
    store.scan(
        Bytes.EMPTY,
        (key, row) -> {
          CheckedRow known = checked.get(key);
          if (known == null || !known.content().equals(row)) {
            known = decode(key, row);
            checked.put(key, known);
          }
          envelopes.addAll(known.envelopeKeys());
          return true;
        });
    State state = catalog.state(store);
    for (RingKey key : KeyTable.ring(state).map(KeyRing::keys).orElse(List.of())) {
      assertThat(KeyTable.ciphertextsUnder(state, key.id())).isEqualTo(envelopes.count(key.id()));
    }
  }

  private CheckedRow decode(Bytes key, Bytes row) {
    TableSpec table =
        catalog
            .slices()
            .tableOf(key)
            .orElseThrow(() -> new AssertionError("No table claims row " + key.toHex()));
    assertThat(table.decode(key, row)).isNotNull();
    return new CheckedRow(
        row,
        catalog.slices().implementing(EnvelopeOwner.class).stream()
            .flatMap(slice -> slice.envelopeIn(key, row).stream())
            .map(Envelope::keyOf)
            .toList());
  }
}
