// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks;

import static com.google.common.io.RecursiveDeleteOption.ALLOW_INSECURE;
import static io.pawl.checks.DeclaredApi.CORE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import io.pawl.domain.visibility.Api;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.tools.DocumentationTool;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Builds the Javadoc of the API alone, in `target/apidocs`. Maven's plugin selects types by their
/// paths, so it would need a second declaration of the API.
final class ApiJavadocTest {
  private static final Path OUTPUT = Path.of("target", "apidocs");

  @Test
  void the_javadoc_has_exactly_the_api_and_links_to_nothing_internal() throws IOException {
    MoreFiles.deleteRecursively(Files.createDirectories(OUTPUT), ALLOW_INSECURE);

    generate(sourcesOfTheApi(), OUTPUT);

    try (Stream<Path> pages = Files.walk(OUTPUT.resolve("io"))) {
      assertThat(pages.filter(page -> page.getFileName().toString().matches("[A-Z].*")))
          .containsExactlyInAnyOrderElementsOf(
              CORE.types().stream().map(ApiJavadocTest::pageOf).toList());
    }
  }

  @Test
  void an_internal_or_broken_link_is_detected(@TempDir Path directory) throws IOException {
    Path source =
        Files.writeString(
            directory.resolve("Planted.java"),
            """
            package io.pawl.planted;

            /** Uses the {@link io.pawl.domain.machine.StateMachine} and {@link Missing}. */
            public class Planted {
              /** Calls {@link #helper}. */
              public void run() {}

              void helper() {}
            }
            """);

    assertThatThrownBy(() -> generate(List.of(source), directory))
        .hasMessageContainingAll(
            "StateMachine is not API", "#helper is not API", "reference not found");
  }

  /// Includes hidden supertypes, which get no page but have the comments of inherited members.
  private static List<Path> sourcesOfTheApi() {
    Stream<String> types =
        CORE.types().stream()
            .flatMap(Signatures::withHiddenSupertypes)
            .map(type -> type.getNestHost().getName());
    Stream<String> packages =
        CORE.types().stream()
            .map(Class::getPackage)
            .filter(it -> it.isAnnotationPresent(Api.class))
            .map(it -> it.getName() + ".package-info");
    return Stream.concat(types, packages).distinct().map(CoreSources.FILES::get).toList();
  }

  private static Path pageOf(Class<?> type) {
    return OUTPUT.resolve(type.getName().replace('.', '/').replace('$', '.') + ".html");
  }

  private static void generate(List<Path> sources, Path output) throws IOException {
    List<String> options =
        List.of(
            "-d",
            output.toString(),
            "-classpath",
            System.getProperty("java.class.path"),
            "-doctitle",
            "The API of Pawl's core",
            "-Xdoclint:all,-missing",
            "-Werror",
            "-quiet",
            "-notimestamp");
    DocumentationTool javadoc = ToolProvider.getSystemDocumentationTool();
    StringWriter messages = new StringWriter();
    try (StandardJavaFileManager files = javadoc.getStandardFileManager(null, Locale.ROOT, UTF_8)) {
      boolean succeeded =
          javadoc
              .getTask(
                  messages,
                  files,
                  null,
                  ApiDoclet.class,
                  options,
                  files.getJavaFileObjectsFromPaths(sources))
              .call();
      assertThat(succeeded).withFailMessage("%s", messages).isTrue();
    }
  }
}
