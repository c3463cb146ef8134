// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks;

import static com.google.common.collect.MoreCollectors.onlyElement;
import static io.pawl.checks.CoreSources.ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import io.pawl.domain.visibility.Audience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Only a new major version may break the API of the last release (ADR 0102).
final class ApiCompatibilityTest {
  private static final Path LISTINGS = ROOT.resolve("docs/reference/java-api");
  private static final Pattern PROJECT_VERSION = Pattern.compile("<version>(.+)</version>");

  private static final String EXAMPLE =
      """
      // io.pawl.core
      interface View
        abstract long count(Table)
        List<Row> scan(Table)

      // io.pawl.core
      enum Stage
        DONE
      """;

  @ParameterizedTest
  @EnumSource
  void the_api_is_compatible_with_the_last_release_unless_the_major_version_is_new(
      Audience audience) throws IOException {
    String released = lastRelease();
    String listing = CoreSources.read(LISTINGS.resolve(released).resolve(ApiTest.fileOf(audience)));

    assertMayFollow(released, listing, projectVersion(), DeclaredApi.CORE.listing(audience));
  }

  @ParameterizedTest
  @EnumSource
  void a_release_has_recorded_its_own_listings(Audience audience) {
    String version = projectVersion();
    if (!version.endsWith("-SNAPSHOT")) {
      assertThat(LISTINGS.resolve(version).resolve(ApiTest.fileOf(audience)))
          .as("Replace the last release's directory in %s with a copy of the listings", LISTINGS)
          .hasContent(DeclaredApi.CORE.listing(audience));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "List<Row> scan(Table), ''",
    "List<Row> scan(Table), Collection<Row> scan(Table)",
    "List<Row> scan(Table), List<Row> scan(Table) throws IOException",
    "List<Row> scan(Table), static List<Row> scan(Table)",
    "List<Row> scan(Table), abstract List<Row> scan(Table)",
    "List<Row> scan(Table), List<Row> scan(Table)|  abstract void close()",
    "interface View, sealed interface View",
    "DONE, FINISHED",
    "io.pawl.core, io.pawl.api"
  })
  void an_incompatible_change_needs_a_new_major_version(String before, String after) {
    String changed = EXAMPLE.replace(before, after.replace('|', '\n'));

    assertThatThrownBy(() -> assertMayFollow("5.0.0", EXAMPLE, "5.1.0-SNAPSHOT", changed))
        .isInstanceOf(AssertionError.class);
    assertMayFollow("5.0.0", EXAMPLE, "6.0.0-SNAPSHOT", changed);
  }

  @Test
  void a_minor_release_may_add_types_constants_and_methods_that_have_a_body() {
    String extended =
        EXAMPLE.replace("  DONE", "  BEGUN\n  DONE").replace("  List<", "  void close()\n  List<")
            + "\n// io.pawl.core\ninterface Listener\n  abstract void run()\n";

    assertMayFollow("5.0.0", EXAMPLE, "5.1.0", extended);
  }

  private static void assertMayFollow(
      String released, String releasedListing, String version, String listing) {
    if (majorOf(version) <= majorOf(released)) {
      assertThat(Listing.parse(listing).incompatibilitiesWith(Listing.parse(releasedListing)))
          .as("Breaks the API of %s. Keep its signatures, or raise the major version", released)
          .isEmpty();
    }
  }

  private static int majorOf(String version) {
    return Integer.parseInt(version.substring(0, version.indexOf('.')));
  }

  /// The name of the only directory among the listings.
  private static String lastRelease() throws IOException {
    return MoreFiles.listFiles(LISTINGS).stream()
        .filter(Files::isDirectory)
        .map(directory -> String.valueOf(directory.getFileName()))
        .collect(onlyElement());
  }

  /// The root POM has no parent, so the first version in it is its own.
  private static String projectVersion() {
    String pom = CoreSources.read(ROOT.resolve("pom.xml"));
    return PROJECT_VERSION.matcher(pom).results().findFirst().orElseThrow().group(1);
  }
}
