// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.vault;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The built-in login method {@code auth/token/}. */
final class TokenMountTest {
  private static final String TUNE = "sys/auth/token/tune";
  private static final String CREATE = "auth/token/create";
  private static final long HOUR = 3600;

  private final InMemoryApi api = new InMemoryApi(List.of());
  private final Client operator = api.operator;

  private long granted(String field, String duration) {
    return Long.parseLong(
            operator
                .post(CREATE, "policies", "default", field, duration)
                .text("auth.lease_duration"))
        / HOUR;
  }

  @Test
  void tuning_changes_the_default_and_the_limit_of_new_tokens() {
    operator.get(TUNE).expect(200, "\"max_lease_ttl\":2764800");

    operator.post(TUNE, "max_lease_ttl", "2000h").expect(204);
    assertThat(granted("ttl", "0")).isEqualTo(768L);
    assertThat(granted("ttl", "1000h")).isEqualTo(1000L);
    assertThat(granted("period", "3000h")).isEqualTo(2000L);

    operator.post(TUNE, "default_lease_ttl", "1h", "max_lease_ttl", "2h").expect(204);
    assertThat(granted("ttl", "0")).isEqualTo(1L);
    assertThat(granted("ttl", "1000h")).isEqualTo(2L);
    assertThat(operator.get("sys/auth").field("data.token/.config.max_lease_ttl"))
        .isEqualTo(2 * HOUR);
  }

  @Test
  void it_can_be_neither_disabled_nor_enabled() {
    operator.post(TUNE, "max_lease_ttl", "2h").expect(204);

    operator.send("DELETE", "sys/auth/token", "").expect(400, "cannot be disabled");
    operator.post("sys/auth/other", "type", "token").expect(400);
  }

  @Test
  void a_token_can_look_up_the_mount_of_its_own_endpoints() {
    api.withToken(operator.post(CREATE, "policies", "default"))
        .get("sys/internal/ui/mounts/auth/token/lookup-self")
        .expect(200, "\"path\":\"token/\"", "\"type\":\"token\"");
  }
}
