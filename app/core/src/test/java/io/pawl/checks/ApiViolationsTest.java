// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks;

import static io.pawl.checks.DeclaredApi.CORE;
import static io.pawl.domain.visibility.Audience.ADAPTERS;
import static io.pawl.domain.visibility.Audience.APPLICATIONS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.checks.planted.Internals;
import io.pawl.checks.planted.Leaky;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Proves that every check in [ApiTest] can fail.
final class ApiViolationsTest {
  private static final List<Class<?>> CORE_AND_LEAKY =
      Stream.concat(DeclaredApi.CANDIDATES.stream(), Stream.of(Leaky.class)).toList();

  private static final DeclaredApi PLANTED = new DeclaredApi(CORE_AND_LEAKY);

  @Test
  void an_unmarked_package_is_detected() {
    assertThat(DeclaredApi.unmarkedPackagesOf(CORE_AND_LEAKY)).contains("io.pawl.checks.planted");
  }

  @Test
  void a_46th_type_or_a_third_package_is_detected() {
    assertThat(PLANTED.typesFor(APPLICATIONS)).contains(Leaky.Nested.class);
    assertThatThrownBy(() -> ApiTest.assertIsSmall(Collections.nCopies(46, Fault.class)))
        .isInstanceOf(AssertionError.class);
    assertThatThrownBy(() -> ApiTest.assertIsSmall(List.of(Fault.class, Bytes.class)))
        .isInstanceOf(AssertionError.class);
  }

  @Test
  void a_leak_is_detected_in_every_part_of_a_signature() {
    String leaks = String.join("\n", PLANTED.leaks(APPLICATIONS).toList());

    assertThat(Internals.class.getDeclaredClasses())
        .filteredOn(type -> type != Internals.NotExposed.class)
        .allSatisfy(
            type -> assertThat(leaks).containsPattern("\\b" + type.getSimpleName() + " in:"));
    assertThat(leaks)
        .contains("wire.Bytes in:", "ImmutableList in:", "TestInfo in:")
        .doesNotContain("NotExposed", "HiddenBase");
  }

  @Test
  void an_internal_name_in_an_example_is_detected() {
    String source =
        """
        import static io.pawl.domain.fault.StoreError.STORE_CLOSED;
        import io.pawl.domain.wire.Bytes;
        import io.pawl.domain.wire.BytesOfAnotherKind;
        import io.pawl.ports.kek.KekReplacement;
        import io.pawl.ports.support.*;
        import io.pawl.ports.testkit.StoreContract;

        class Example extends io.pawl.domain
            .machine.State {}
        """;

    assertThat(CORE.forbiddenNamesIn(source, ADAPTERS))
        .containsExactly(
            "io.pawl.domain.wire.BytesOfAnotherKind",
            "io.pawl.ports.kek.KekReplacement",
            "io.pawl.ports.support.*",
            "io.pawl.ports.testkit.StoreContract",
            "io.pawl.domain.machine.State");
  }

  @Test
  void a_change_that_is_not_in_the_listing_is_detected(@TempDir Path output) {
    assertThatThrownBy(() -> ApiTest.assertMatchesListing(PLANTED, APPLICATIONS, output))
        .hasMessageContainingAll("The API has changed", "abstract Internals.Returned returns()");
  }
}
