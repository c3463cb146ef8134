// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.http.ConnectionLimiter.Phase;
import io.pawl.secrets.server.pipeline.Account;
import io.pawl.secrets.server.pipeline.MemoryBudget.Lease;
import io.pawl.secrets.server.state.policy.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConnectionLimiterTest {
  /** Allows for 8 authenticated and 2 anonymous connections. */
  private ConnectionLimiter connections = new ConnectionLimiter(1L << 30, 20);

  @ParameterizedTest
  @CsvSource({
    "READING, 29, true",
    "READING, 31, false",
    "WRITING, 31, false",
    "IDLE, 299, true",
    "IDLE, 301, false",
    "PROCESSING, 100000, true",
  })
  void slow_and_idle_connections_time_out(Phase phase, long seconds, boolean isOpen) {
    Channel channel = new EmbeddedChannel();
    connections.track(channel, "host").enter(phase);

    connections.closeTimedOut(System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds));

    assertThat(channel.isOpen()).isEqualTo(isOpen);
  }

  @Test
  void a_flood_of_connections_displaces_only_its_own() {
    List<Channel> others = connect(3, client("app"));
    others.addAll(connect(1, Account.anonymous("other")));

    assertThat(connect(50, client("flood"))).filteredOn(Channel::isOpen).hasSize(5);
    assertThat(others).allMatch(Channel::isOpen);
    assertThat(connect(50, Account.anonymous("flood"))).filteredOn(Channel::isOpen).hasSize(1);
    assertThat(others).allMatch(Channel::isOpen);
  }

  @Test
  void the_heap_limits_the_number_of_connections() {
    connections = new ConnectionLimiter(100 * (48 << 10), Long.MAX_VALUE);

    assertThat(connect(150, client("fleet"))).filteredOn(Channel::isOpen).hasSize(100);
  }

  @Test
  void probes_are_answered_when_anonymous_callers_have_used_up_their_memory() {
    connections = new ConnectionLimiter(1L << 30, Long.MAX_VALUE);
    for (int host = 0; host < 64; host++) {
      Account account = Account.anonymous("host" + host);
      Lease lease =
          connections.track(new EmbeddedChannel(), account.address()).beginRequest(account);
      long bytes = 1L << 30;
      while (!lease.tryResize(bytes)) {
        bytes /= 2;
      }
    }
    InMemoryApi api = new InMemoryApi(List.of());
    String requests =
        "GET /healthz HTTP/1.1\r\n\r\n"
            + "GET /readyz HTTP/1.1\r\n\r\n"
            + "GET /v1/sys/health HTTP/1.1\r\n\r\n"
            + "GET /healthz HTTP/1.1\r\nX-Long: %s\r\n\r\n".formatted("x".repeat(2100));

    assertThat(
            HttpExchange.run(
                api.leadersRouter(),
                api.time(),
                connections,
                Optional.empty(),
                Bytes.utf8(requests).toArray()))
        .extracting(HttpExchange.Reply::status)
        .containsExactly(200, 200, 200, 429);
  }

  @Test
  void the_addresses_of_an_ipv6_network_share_an_account() {
    assertThat(Account.anonymous("fe80:0:0:1::1"))
        .isEqualTo(Account.anonymous("fe80::1:a:b:c:d%eth7"))
        .isNotEqualTo(Account.anonymous("fe80:0:0:2::1"));
  }

  private static Account client(String name) {
    return Account.of(Principal.client(name, false));
  }

  /** Opens connections that each send one request for the account. */
  private List<Channel> connect(int count, Account account) {
    List<Channel> channels = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Channel channel = new EmbeddedChannel();
      var unused = connections.track(channel, account.address()).beginRequest(account);
      channels.add(channel);
    }
    return channels;
  }
}
