// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.replica;

import static io.pawl.app.replica.TestStates.KEK;
import static io.pawl.app.replica.TestStates.rows;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.row.OrderedBytes;
import io.pawl.domain.row.Table;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.KekReplacement;
import io.pawl.ports.WriterRegistryStore;
import io.pawl.ports.testkit.InMemoryKek;
import io.pawl.ports.testkit.InMemoryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/** Encryption is invisible above the port, even in a table whose keys are secret. */
final class EncryptedStoreProperties {
  private static final Bytes SECRET_TABLE = Bytes.utf8("!m|");
  private static final Catalog CATALOG = new Catalog(List.of(new SecretSlice()));

  @Provide
  Arbitrary<Bytes> keys() {
    return Combinators.combine(
            Arbitraries.of("!l|", "!m", "!m|", "!n|"),
            Arbitraries.strings().withChars("abc").ofMaxLength(2))
        .as((table, rest) -> Bytes.utf8(table + rest));
  }

  @Provide
  Arbitrary<List<Map<Bytes, Optional<Bytes>>>> commits() {
    Arbitrary<Bytes> rows = Arbitraries.strings().ofMaxLength(20).map(Bytes::utf8);
    return Arbitraries.maps(keys(), rows.optional(0.8)).ofMaxSize(8).list().ofMaxSize(5);
  }

  @Property
  void it_behaves_like_the_store_below_it_across_restarts_and_a_new_kek(
      @ForAll("commits") List<Map<Bytes, Optional<Bytes>>> commits,
      @ForAll("keys") Bytes from,
      @ForAll @IntRange(min = 1, max = 20) int limit) {
    InMemoryStore model = new InMemoryStore();
    InMemoryStore disk = new InMemoryStore();
    for (Map<Bytes, Optional<Bytes>> commit : commits) {
      model.commit(commit);
      TestStates.open(disk, CATALOG, KEK).commit(commit);
    }
    var unused = TestStates.open(disk, CATALOG, new KekReplacement(new InMemoryKek(2), KEK));

    WriterRegistryStore store = TestStates.open(disk, CATALOG, new InMemoryKek(2));

    assertThat(store.get(from)).isEqualTo(model.get(from));
    assertThat(page(store, from, limit)).isEqualTo(page(model, from, limit));
    assertThat(page(store, Bytes.EMPTY, 100)).isEqualTo(page(model, Bytes.EMPTY, 100));
    assertThat(rows(disk).keySet())
        .noneMatch(key -> key.startsWith(SECRET_TABLE) && model.get(key).isPresent());
  }

  private static List<Map.Entry<Bytes, Bytes>> page(OrderedBytes store, Bytes from, int limit) {
    List<Map.Entry<Bytes, Bytes>> page = new ArrayList<>();
    store.scan(from, (key, row) -> page.add(Map.entry(key, row)) && page.size() < limit);
    return page;
  }

  private static final class SecretSlice implements Slice {
    @Override
    public void declare(Schema schema) {
      schema.tables(List.of(Table.index(SECRET_TABLE).withSecretKeys()));
    }
  }
}
