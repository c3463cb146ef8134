// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/// The ids that operators read and type.
class IdProperties {
  @Property
  void an_id_is_parsed_as_it_is_printed(@ForAll long database, @ForAll int kek) {
    assertThat(DatabaseId.parse(new DatabaseId(database).toString()).value()).isEqualTo(database);
    assertThat(KekId.parse(new KekId(kek).toString()).value()).isEqualTo(kek);
  }

  @Example
  void a_mistaken_id_is_explained() {
    assertThatThrownBy(() -> DatabaseId.parse(new ClusterId(1, 2).toString()))
        .hasMessageContaining("This is a cluster ID");
    assertThatThrownBy(() -> DatabaseId.parse("orders"))
        .hasMessageContaining("16 hexadecimal digits");
    assertThatThrownBy(() -> KekId.parse("0000000A")).hasMessageContaining("lowercase");
  }

  @Property
  void a_recovered_cluster_keeps_its_database_and_names_its_recoverer(
      @ForAll long database, @ForAll int random) {
    ClusterId recovered = ClusterId.initializedBy("n1", database).recoveredBy("n2", random);

    assertThat(recovered.database()).isEqualTo(new DatabaseId(database));
    assertThat(recovered.isInitializedBy("n2")).isTrue();
    assertThat(recovered.isInitializedBy("n1")).isFalse();
  }

  @Property
  void a_successor_is_recognized_only_by_the_database_that_it_came_from(
      @ForAll long database, @ForAll long random) {
    ClusterId old = ClusterId.initializedBy("n1", database);

    ClusterId successor = old.succeededBy("n2", random);

    assertThat(successor.isInitializedBy("n2")).isTrue();
    assertThat(successor.database().succeeds(old.database())).isTrue();
    assertThat(successor.database().succeeds(new DatabaseId(database + 1))).isFalse();
    assertThat(old.database().succeeds(successor.database())).isFalse();
  }

  /// Members of different releases must recognize each other's successors.
  @Example
  void the_derivation_of_a_successor_is_frozen() {
    assertThat(new DatabaseId(1).successor(2)).hasToString("00000002a66bb374");
  }
}
