// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.net.InetAddresses;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class RedirectListenerTest {
  private static final URI REQUEST = URI.create("https://provider/authorize?state=mine");

  private final int port = TestHttpClient.freePort();
  private final TestHttpClient browser = new TestHttpClient(port, null);
  private final RedirectListener listener = new RedirectListener(port, REQUEST);

  @AfterEach
  void stop() {
    listener.close();
  }

  @Test
  void only_the_redirect_with_the_state_counts_and_nothing_is_reflected() {
    var foreign = browser.get("/oidc/callback?state=MARK&code=MARK&error=MARK");
    var own = browser.get("/oidc/callback?state=mine&code=MARK&iss=a%2Fb&client_nonce=MARK");

    assertThat(List.of(foreign.statusCode(), own.statusCode())).containsExactly(400, 200);
    assertThat(foreign.body() + own.body()).doesNotContain("MARK");
    assertThat(listener.await(Deadline.TIMEOUT))
        .isEqualTo(Map.of("state", "mine", "code", "MARK", "iss", "a/b"));
  }

  @Test
  void the_providers_refusal_is_reported() {
    assertThat(browser.get("/oidc/callback?state=mine&error=access_denied").body())
        .doesNotContain("access_denied");

    assertThatThrownBy(() -> listener.await(Deadline.TIMEOUT))
        .hasMessageContaining("access_denied");
  }

  @Test
  void waiting_times_out() {
    assertThatThrownBy(() -> listener.await(Duration.ZERO)).hasMessageContaining("Timed out");
  }

  @Test
  void a_busy_port_is_reported() {
    assertThatThrownBy(() -> new RedirectListener(port, REQUEST))
        .hasMessageContaining("Another login");
  }

  @Test
  void nobody_else_can_listen_on_the_ipv6_address_of_localhost() {
    assertThatThrownBy(() -> new ServerSocket(port, 1, InetAddresses.forString("::1")).close())
        .isInstanceOf(IOException.class);
  }
}
