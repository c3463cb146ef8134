// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks;

import static io.pawl.checks.CoreSources.ROOT;
import static io.pawl.checks.DeclaredApi.CORE;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.visibility.Audience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Enforces docs/reference/java-api.md. [ApiViolationsTest] shows that the checks can fail.
final class ApiTest {
  private static final String LISTINGS = "docs/reference/java-api/";

  @Test
  void every_package_is_marked_as_api_or_internal() {
    assertThat(DeclaredApi.unmarkedPackagesOf(DeclaredApi.CANDIDATES))
        .as("Packages whose package-info.java needs @Api or @Internal")
        .isEmpty();
  }

  @Test
  void an_application_sees_at_most_45_types_in_two_packages() {
    assertIsSmall(CORE.typesFor(Audience.APPLICATIONS));
  }

  static void assertIsSmall(List<Class<?>> types) {
    assertThat(types).hasSizeBetween(1, 45);
    assertThat(types.stream().map(Class::getPackageName))
        .isSubsetOf("io.pawl.core", "io.pawl.domain.fault");
  }

  @ParameterizedTest
  @EnumSource
  void no_signature_exposes_an_internal_type(Audience audience) {
    assertThat(CORE.leaks(audience))
        .as("Leaks in the API for %s. Narrow the signature, or make it package-private", audience)
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "docs/examples/visits, APPLICATIONS",
    "docs/examples/notebook/src/main, APPLICATIONS",
    "docs/examples/notebook/src/test, TESTS",
    "docs/examples/card-service/src/main, APPLICATIONS",
    "docs/examples/card-service/src/test, TESTS",
    "docs/examples/reminders/src/main, APPLICATIONS",
    "docs/examples/reminders/src/test, TESTS",
    "docs/examples/sqlite-engine/src/main, ADAPTERS",
    "docs/examples/sqlite-engine/src/test, TESTS"
  })
  void an_example_uses_only_the_api(String directory, Audience audience) {
    assertThat(CoreSources.javaFilesIn(ROOT.resolve(directory)))
        .isNotEmpty()
        .allSatisfy(file ->
            assertThat(CORE.forbiddenNamesIn(CoreSources.read(file), audience))
                .as("Names that are not API for %s", audience)
                .isEmpty());
  }

  @ParameterizedTest
  @EnumSource
  void the_api_matches_its_listing(Audience audience) throws IOException {
    assertMatchesListing(CORE, audience, Path.of("target", "java-api"));
  }

  /// Also writes the current listing to a directory, from which it can be copied.
  static void assertMatchesListing(DeclaredApi api, Audience audience, Path output)
      throws IOException {
    String name = fileOf(audience);
    Path current = Files.createDirectories(output).resolve(name);
    Files.writeString(current, api.listing(audience));

    assertThat(current)
        .as(
            "The API has changed. If that is intended, describe it in docs/CHANGELOG.md, and run:"
                + " cp %s %s",
            current.toAbsolutePath(), ROOT.resolve(LISTINGS).toAbsolutePath().normalize())
        .hasSameTextualContentAs(ROOT.resolve(LISTINGS + name));
  }

  static String fileOf(Audience audience) {
    return audience.name().toLowerCase(Locale.ROOT) + ".txt";
  }
}
