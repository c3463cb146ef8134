// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.key.KeyTable;
import io.pawl.secrets.server.http.InMemoryApi;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class KeyScheduleTest {
  private final InMemoryApi api = new InMemoryApi(List.of());

  @Test
  void an_operator_sets_the_rotation_period_in_seconds() {
    api.operator.send("PUT", "keys/schedule", "{\"period_seconds\": 7200}").expect(200);

    assertThat(api.states()).map(KeyTable::rotationPeriod).contains(Duration.ofHours(2).toMillis());
  }
}
