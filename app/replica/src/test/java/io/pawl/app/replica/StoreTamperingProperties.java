// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.replica;

import static io.pawl.app.replica.AuthenticatedStore.MAC_KEY;
import static io.pawl.app.replica.TestStates.KEK;
import static io.pawl.app.replica.TestStates.authenticate;
import static io.pawl.app.replica.TestStates.rows;
import static net.jqwik.api.Combinators.combine;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Maps;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.registry.KeyChange;
import io.pawl.domain.registry.KeyTable;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.WriterRegistryStore;
import io.pawl.ports.testkit.InMemoryStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/**
 * Tampers with a store as someone without the KEK can. The attacker writes through the storage
 * port, so an engine would keep its own checksums valid.
 */
class StoreTamperingProperties {
  private static final long EARLIER_PERIOD = KeyChange.ScheduleRotation.MIN_PERIOD;

  /** The rows on the disk before the last two commands, and afterwards. */
  private static final Map<Bytes, Bytes> EARLIER;

  private static final Map<Bytes, Bytes> CURRENT;

  static {
    InMemoryStore disk = new InMemoryStore();
    StoreApplier applier = TestStates.bootstrap(authenticate(disk, KEK));
    TestStates.apply(applier, new KeyChange.ScheduleRotation(EARLIER_PERIOD));
    EARLIER = rows(disk);
    TestStates.apply(applier, new Command.Upgrade(ClusterVersion.V2, List.of()));
    TestStates.apply(applier, new KeyChange.ScheduleRotation(0));
    CURRENT = rows(disk);
  }

  private static InMemoryStore diskWith(Map<Bytes, Bytes> rows) {
    InMemoryStore disk = new InMemoryStore();
    rows.forEach((key, row) -> disk.commit(Map.of(key, Optional.of(row))));
    return disk;
  }

  private static Arbitrary<Map.Entry<Bytes, Bytes>> genuineRows() {
    return Arbitraries.oneOf(
        Arbitraries.of(EARLIER.entrySet()), Arbitraries.of(CURRENT.entrySet()));
  }

  /** Edited rows, rows under edited keys, and rows under each other's keys. */
  @Provide
  Arbitrary<Map.Entry<Bytes, Bytes>> forgeries() {
    return Arbitraries.oneOf(
        genuineRows()
            .flatMap(row -> Tampering.of(row.getValue()).map(it -> Map.entry(row.getKey(), it))),
        genuineRows()
            .flatMap(row -> Tampering.of(row.getKey()).map(it -> Map.entry(it, row.getValue()))),
        combine(genuineRows(), genuineRows())
            .as((one, other) -> Map.entry(one.getKey(), other.getValue())),
        genuineRows().map(StoreTamperingProperties::withBoundaryMoved));
  }

  /** The concatenation of the key and the row stays the same. */
  private static Map.Entry<Bytes, Bytes> withBoundaryMoved(Map.Entry<Bytes, Bytes> row) {
    return Map.entry(row.getKey().concat(row.getValue().prefix(1)), row.getValue().suffix(1));
  }

  @Property(tries = 300)
  void a_row_that_the_member_never_wrote_is_detected(
      @ForAll("forgeries") Map.Entry<Bytes, Bytes> forgery) {
    Assume.that(!EARLIER.entrySet().contains(forgery) && !CURRENT.entrySet().contains(forgery));
    Map<Bytes, Bytes> tampered = new TreeMap<>(CURRENT);
    tampered.put(forgery.getKey(), forgery.getValue());
    InMemoryStore disk = diskWith(tampered);

    assertThatThrownBy(() -> authenticate(disk, KEK)).hasMessageStartingWith("STORE_CORRUPTED");
    assertThat(rows(disk)).as("the evidence").isEqualTo(tampered);
  }

  @Provide
  Arbitrary<Bytes> keys() {
    return Arbitraries.of(CURRENT.keySet());
  }

  /** A documented limit. */
  @Property
  void deleting_a_row_is_detected_only_if_it_holds_the_mac_key(@ForAll("keys") Bytes key) {
    InMemoryStore disk = diskWith(CURRENT);
    disk.commit(Map.of(key, Optional.empty()));

    if (key.equals(MAC_KEY)) {
      assertThatThrownBy(() -> authenticate(disk, KEK)).hasMessageStartingWith("STORE_CORRUPTED");
    } else {
      assertThat(rows(authenticate(disk, KEK))).doesNotContainKey(key);
    }
  }

  /** A documented limit. */
  @Example
  void an_earlier_row_of_the_same_store_can_be_put_back() {
    Map<Bytes, Bytes> tampered = new TreeMap<>(CURRENT);
    tampered.putAll(Maps.filterKeys(EARLIER, Bytes.utf8("!rotation-period")::equals));

    WriterRegistryStore store = authenticate(diskWith(tampered), KEK);

    assertThat(KeyTable.rotationPeriod(TestStates.CATALOG.state(store))).isEqualTo(EARLIER_PERIOD);
  }
}
