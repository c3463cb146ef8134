// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.harness.TestHttpClient;
import io.pawl.app.harness.TestNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses a node that belongs to no cluster, which must serve the console all the same. */
final class ConsoleFilesTest {
  private static final Path SOURCES = Path.of("console/src/main/resources/io/pawl/app/console");

  private static TestNode node;
  private static TestHttpClient http;

  @BeforeAll
  static void start(@TempDir Path directory) {
    node = new TestNode(directory);
    node.launch();
    http = node.http();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void every_file_is_served_with_the_security_headers() throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(SOURCES)) {
      files = all.filter(Files::isRegularFile).toList();
    }

    assertThat(files).isNotEmpty();
    for (Path file : files) {
      HttpResponse<String> response = http.get("/ui/" + SOURCES.relativize(file));
      assertThat(response.body())
          .as("%s, which ConsoleFiles must list", file)
          .isEqualTo(Files.readString(file));
      assertThat(header(response, "Content-Security-Policy"))
          .contains("default-src 'none'", "frame-ancestors 'none'", "require-trusted-types-for")
          .doesNotContain("unsafe");
      assertThat(header(response, "X-Content-Type-Options")).isEqualTo("nosniff");
      assertThat(header(response, "Referrer-Policy")).isEqualTo("no-referrer");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ConsoleFiles.class", "lib/../main.js", "%2e%2e/Routes.class", "lib"})
  void nothing_else_on_the_class_path_is_served(String name) {
    assertThat(http.get("/ui/" + name).statusCode()).isEqualTo(404);
  }

  @Test
  void a_cached_file_is_used_only_while_its_content_is_current() {
    HttpResponse<String> script = http.get("/ui/main.js");
    String current = header(script, "ETag");
    String other = header(http.get("/ui/lib/api.js"), "ETag");

    assertThat(header(script, "Cache-Control")).isEqualTo("no-cache");
    assertThat(http.send("GET", "/ui/main.js", "", "If-None-Match", current).statusCode())
        .isEqualTo(304);
    assertThat(http.send("GET", "/ui/main.js", "", "If-None-Match", other).statusCode())
        .isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({
    "/, document, 302",
    "/ui/, document, 200",
    "/ui/, iframe, 403",
    "/ui/vault/auth/corp/sso/oidc/callback?code=a, document, 200",
    "/ui/vault/auth/oidc/oidc/callback, iframe, 403",
    "/v1/auth/oidc/oidc/callback, document, 403",
    "/ui/main.js, script, 403",
    "/healthz, document, 403",
    "/ui/../v1/values/a, document, 403",
  })
  void another_site_may_only_link_to_the_page(String path, String destination, int status) {
    HttpResponse<String> response =
        http.send("GET", path, "", "Sec-Fetch-Site", "cross-site", "Sec-Fetch-Dest", destination);

    assertThat(response.statusCode()).isEqualTo(status);
  }

  private static String header(HttpResponse<?> response, String name) {
    return response.headers().firstValue(name).orElseThrow();
  }
}
