// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.arbitrary.DomainArbitraries;
import io.pawl.domain.key.DekId;
import io.pawl.domain.registry.RegistrationOutcome.Accepted;
import io.pawl.domain.registry.RegistrationOutcome.Advanced;
import io.pawl.domain.registry.RegistrationOutcome.Cloned;
import io.pawl.domain.registry.RegistrationOutcome.EpochRollback;
import io.pawl.domain.registry.RegistrationOutcome.Inserted;
import io.pawl.domain.registry.RegistrationOutcome.Replayed;
import io.pawl.domain.registry.RegistrationOutcome.SlotCollision;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.domains.Domain;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// One example for each outcome of the dispatch, and the two properties that it exists for.
@Domain(DomainArbitraries.class)
class WriterRegistryTest {
  private static final NodeId NODE = new NodeId(0x08b3_7b07_b558_d4c0L);
  private static final NodeId NODE_IN_SAME_SLOT = new NodeId(0x1122_3344_5566_d4c0L);
  private static final Incarnation ORIGINAL = new Incarnation(1, 1);
  private static final Incarnation OTHER = new Incarnation(1, 2);

  /// The node has registered epochs 3 and 5.
  private static final WriterRow STORED = row(3, 5, ORIGINAL);

  @ParameterizedTest
  @ValueSource(ints = {0, 5, 0xffff})
  void the_first_registration_in_a_slot_is_inserted_with_any_epoch(int epoch) {
    assertThat(WriterRegistry.decide(Optional.empty(), registration(NODE, epoch, ORIGINAL)))
        .isEqualTo(new Inserted(row(epoch, epoch, ORIGINAL)));
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 0xffff})
  void a_higher_epoch_advances_the_row_and_replaces_the_incarnation(int epoch) {
    assertThat(decide(STORED, NODE, epoch, OTHER)).isEqualTo(new Advanced(row(3, epoch, OTHER)));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3, 4})
  void a_lower_epoch_is_a_rollback_whatever_the_incarnation(int epoch) {
    assertThat(decide(STORED, NODE, epoch, ORIGINAL)).isEqualTo(new EpochRollback(STORED));
    assertThat(decide(STORED, NODE, epoch, OTHER)).isEqualTo(new EpochRollback(STORED));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 5, 6, 0xffff})
  void another_node_in_the_slot_is_a_collision_whatever_the_epoch(int epoch) {
    assertThat(decide(STORED, NODE_IN_SAME_SLOT, epoch, ORIGINAL))
        .isEqualTo(new SlotCollision(STORED));
  }

  @Test
  void the_same_epoch_from_the_same_incarnation_is_a_replay() {
    assertThat(decide(STORED, NODE, 5, ORIGINAL)).isEqualTo(new Replayed(STORED));
  }

  @Test
  void the_same_epoch_from_another_incarnation_is_a_clone() {
    assertThat(decide(STORED, NODE, 5, OTHER)).isEqualTo(new Cloned(STORED));
  }

  /// Safety. Every nonce starts with the slot and the epoch, so two processes never share one.
  @Property
  void an_epoch_in_a_slot_is_granted_to_at_most_one_process(
      @ForAll @Size(min = 1, max = 60) List<Registration> registrations) {
    Registry registry = new Registry();

    List<Registration> granted = registrations.stream().filter(registry::register).toList();

    assertThat(granted).startsWith(registrations.get(0));
    assertThat(granted.stream().distinct().map(each -> List.of(each.rowKey(), each.epoch())))
        .doesNotHaveDuplicates();
  }

  /// Liveness. A writer that was restored or cloned is never stuck while epochs remain.
  @Property
  void the_owner_of_a_slot_can_always_register_the_next_epoch(
      @ForAll @Size(min = 1, max = 60) List<Registration> registrations,
      @ForAll Incarnation incarnation) {
    Registry registry = new Registry();
    registrations.forEach(registry::register);
    Registration first = registrations.get(0);
    WriterRow row = requireNonNull(registry.rows.get(first.rowKey()));
    Assume.that(row.lastEpoch().value() < 0xffff);

    LocalEpoch next = new LocalEpoch(row.lastEpoch().value() + 1);

    assertThat(registry.register(new Registration(first.dek(), first.node(), next, incarnation)))
        .isTrue();
  }

  private static final class Registry {
    final Map<WriterKey, WriterRow> rows = new HashMap<>();

    /// Returns whether the epoch was granted.
    boolean register(Registration registration) {
      RegistrationOutcome outcome =
          WriterRegistry.decide(Optional.ofNullable(rows.get(registration.rowKey())), registration);
      rows.put(registration.rowKey(), outcome.row());
      return outcome instanceof Accepted;
    }
  }

  private static RegistrationOutcome decide(
      WriterRow stored, NodeId node, int epoch, Incarnation incarnation) {
    return WriterRegistry.decide(Optional.of(stored), registration(node, epoch, incarnation));
  }

  private static Registration registration(NodeId node, int epoch, Incarnation incarnation) {
    return new Registration(new DekId(7), node, new LocalEpoch(epoch), incarnation);
  }

  private static WriterRow row(int first, int last, Incarnation incarnation) {
    return new WriterRow(NODE, new LocalEpoch(first), new LocalEpoch(last), incarnation);
  }
}
