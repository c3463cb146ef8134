// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.writer;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.arbitrary.EncryptionDomain;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.writer.RegistrationOutcome.Accepted;
import io.pawl.domain.writer.RegistrationOutcome.Advanced;
import io.pawl.domain.writer.RegistrationOutcome.Inserted;
import io.pawl.domain.writer.RegistrationOutcome.Refused;
import io.pawl.domain.writer.RegistrationOutcome.Replayed;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.domains.Domain;
import org.junit.jupiter.api.Test;

/** The rule that keeps nonces unique. */
@Domain(EncryptionDomain.class)
class WriterRegistryTest {
  private static final NodeId NODE = new NodeId(0x08b3_7b07_b558_d4c0L);
  private static final NodeId SLOT_MATE = new NodeId(0x1122_3344_5566_d4c0L);
  private static final Incarnation ONE = new Incarnation.Drawn(1, 1);
  private static final Incarnation OTHER = new Incarnation.Drawn(1, 2);

  /** The node has registered the epochs 3 and 5. */
  private static final WriterRow HELD = row(3, 5, ONE);

  @Test
  void the_first_registration_is_accepted_with_any_epoch() {
    assertThat(WriterRegistry.decide(Optional.empty(), register(NODE, 5, ONE)))
        .isEqualTo(new Inserted(row(5, 5, ONE)));
  }

  @Test
  void the_owner_advances_or_repeats_its_last_registration() {
    assertThat(decide(HELD, register(NODE, 9, OTHER))).isEqualTo(new Advanced(row(3, 9, OTHER)));
    assertThat(decide(HELD, register(NODE, 5, ONE))).isEqualTo(new Replayed(HELD));
  }

  @Test
  void a_slot_is_taken_for_another_node_whatever_its_epoch() {
    for (int epoch : new int[] {0, 5, 6, LocalEpoch.MAX}) {
      assertRefused(HELD, register(SLOT_MATE, epoch, ONE), Sentinel.SLOT_TAKEN);
    }
  }

  @Test
  void a_lower_epoch_is_refused_even_with_the_same_incarnation() {
    for (int epoch : new int[] {0, 3, 4}) {
      assertRefused(HELD, register(NODE, epoch, ONE), Sentinel.EPOCH_ROLLBACK);
    }
  }

  /** Two absent incarnations are equal, and differ from all others. */
  @Test
  void another_incarnation_with_the_same_epoch_is_a_clone() {
    WriterRow absent = row(3, 5, Incarnation.ABSENT);
    Registration clone = register(NODE, 5, OTHER);
    Registration without = register(NODE, 5, new Incarnation.Absent());

    assertRefused(HELD, clone, Sentinel.WRITER_CLONED);
    assertRefused(HELD, without, Sentinel.WRITER_CLONED);
    assertRefused(absent, clone, Sentinel.WRITER_CLONED);
    assertThat(decide(absent, without)).isEqualTo(new Replayed(absent));
  }

  private static void assertRefused(WriterRow held, Registration registration, Sentinel why) {
    assertThat(decide(held, registration))
        .isInstanceOfSatisfying(
            Refused.class, refused -> assertThat(refused.code().sentinel()).isEqualTo(why));
  }

  @Test
  void a_refusal_has_the_conflicting_row() {
    assertThat(decide(HELD, register(NODE, 5, OTHER)))
        .isEqualTo(new RegistrationOutcome.Cloned(HELD));
  }

  /** So no two sessions share a nonce: it begins with the slot and the epoch. */
  @Property
  void an_epoch_of_a_slot_is_accepted_for_one_process_only(
      @ForAll @Size(max = 60) List<Registration> registrations) {
    Map<WriterKey, WriterRow> rows = new HashMap<>();
    Map<List<Object>, List<Object>> holders = new HashMap<>();
    for (Registration registration : registrations) {
      RegistrationOutcome outcome =
          WriterRegistry.decide(Optional.ofNullable(rows.get(registration.key())), registration);
      if (outcome instanceof Accepted accepted) {
        rows.put(registration.key(), accepted.row());
        List<Object> holder = List.of(registration.node(), registration.incarnation());
        assertThat(holders.putIfAbsent(List.of(registration.key(), registration.epoch()), holder))
            .isIn(null, holder);
      }
    }
  }

  private static RegistrationOutcome decide(WriterRow row, Registration registration) {
    return WriterRegistry.decide(Optional.of(row), registration);
  }

  private static Registration register(NodeId node, int epoch, Incarnation incarnation) {
    return new Registration(new DekId(7), node, new LocalEpoch(epoch), incarnation);
  }

  private static WriterRow row(int first, int last, Incarnation incarnation) {
    return new WriterRow(NODE, new LocalEpoch(first), new LocalEpoch(last), incarnation);
  }
}
