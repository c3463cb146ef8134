// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ConsoleFilesTest {
  private static final Path SOURCES = Path.of("src/main/resources/io/pawl/secrets/console");

  private final InMemoryApi.Client browser =
      new InMemoryApi(List.of(), List.of(ConsoleFiles.routes())).anonymous("10.0.0.7");

  @Test
  void every_file_is_served_with_the_security_headers() throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(SOURCES)) {
      files = all.filter(Files::isRegularFile).toList();
    }

    assertThat(files).isNotEmpty();
    for (Path file : files) {
      Response response = get(browser, "/ui/" + SOURCES.relativize(file));
      assertThat(response.body().decodeUtf8())
          .as("%s, which ConsoleFiles must list", file)
          .hasValue(Files.readString(file));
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
    assertThat(get(browser, "/ui/" + name).status()).isEqualTo(404);
  }

  @Test
  void a_cached_file_is_used_only_while_its_content_is_current() {
    Response script = get(browser, "/ui/main.js");
    String current = header(script, "ETag");
    String other = header(get(browser, "/ui/lib/api.js"), "ETag");

    assertThat(header(script, "Cache-Control")).isEqualTo("no-cache");
    assertThat(get(browser.withHeader("If-None-Match", current), "/ui/main.js").status())
        .isEqualTo(304);
    assertThat(get(browser.withHeader("If-None-Match", other), "/ui/main.js").status())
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
    Response response =
        get(
            browser
                .withHeader("Sec-Fetch-Site", "cross-site")
                .withHeader("Sec-Fetch-Dest", destination),
            path);

    assertThat(response.status()).isEqualTo(status);
  }

  private static Response get(InMemoryApi.Client client, String path) {
    return client.exchange("GET", path, "");
  }

  private static String header(Response response, String name) {
    return response.headers().get(name);
  }
}
