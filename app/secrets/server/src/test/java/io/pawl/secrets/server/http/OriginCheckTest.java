// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OriginCheckTest {
  @ParameterizedTest
  @CsvSource({
    "Origin, https://pawl.example, 200",
    "Origin, https://evil.example, 403",
    "Sec-Fetch-Site, none, 200",
    "Sec-Fetch-Site, same-site, 403",
    "Sec-Purpose, prefetch, 403"
  })
  void another_site_cannot_use_the_certificate_of_a_browser(
      String header, String value, int status) {
    InMemoryApi.Client browser =
        new InMemoryApi(List.of()).operator.withHeader("Host", "pawl.example");

    browser.withHeader(header, value).get("sys/policy/default").expect(status);
  }
}
