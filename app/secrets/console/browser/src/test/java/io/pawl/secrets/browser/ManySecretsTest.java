// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import io.pawl.domain.key.Purpose;
import io.pawl.secrets.api.ValueApi;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** 100,000 secrets in one directory, which is ten times what Vault's {@code LIST} may return. */
@Tag("long")
final class ManySecretsTest extends ConsoleTest {
  @BeforeAll
  static void addSecrets() {
    List<ValueApi.Change> changes =
        IntStream.range(0, 100_000)
            .mapToObj(i -> ValueApi.Change.put("secret/tenants/t%05d".formatted(i), "x"))
            .toList();
    Lists.partition(changes, 1000).forEach(batch -> operator.apply(batch).orThrow());
  }

  @Test
  void a_directory_is_read_one_page_at_a_time() throws IOException {
    signIn("secrets?path=secret/");
    browser.click("tenants/");
    browser.awaitText("This directory is large", "t00099", "100 shown");
    browser.review("secrets-large");

    browser.click("Show more");
    browser.awaitText("t00199", "200 shown");
    assertThat(browser.focused()).isEqualTo("secret/tenants/t00100");
  }

  @Test
  void a_search_finds_the_last_secret_with_few_requests() {
    signIn("secrets?path=secret/");
    browser.awaitText("tenants/");
    var unused = browser.drainRequests();

    browser.type("Search paths below this directory", "99999", Keys.ENTER);

    browser.awaitText("tenants/t99999", "1 in total");
    assertThat(browser.drainRequests())
        .filteredOn(url -> url.contains("/v1/values"))
        .hasSizeLessThan(15);
  }

  @Test
  void the_keys_view_follows_reencryption_to_its_end() throws IOException {
    long old = operator.keys().active(Purpose.STORAGE).orElseThrow();
    signIn("keys");
    browser.awaitText("complete");

    var unused = operator.rotateKey(Purpose.STORAGE);
    browser.click("Refresh");

    browser.awaitText("of 100,000 ciphertexts left", "Wait for re-encryption");
    browser.review("keys-reencrypting");
    browser.awaitText("complete", "pawl keys retire " + old);
  }
}
