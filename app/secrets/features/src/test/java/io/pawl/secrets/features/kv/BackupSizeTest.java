// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryRestore;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class BackupSizeTest {
  private final InMemoryApi api = new InMemoryApi(List.of(new KvFeature()));

  @Test
  void a_backup_does_not_grow_with_the_number_of_writes() {
    overwrite(20);
    int before = InMemoryRestore.backUp(api).length();

    overwrite(20);

    assertThat(InMemoryRestore.backUp(api).length()).isEqualTo(before);
  }

  private void overwrite(int times) {
    for (int i = 0; i < times; i++) {
      api.operator.post("secret/data/a", "data", Map.of("key", "value")).expect(200);
    }
  }
}
