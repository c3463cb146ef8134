// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.api.ValueApi;
import io.pawl.secrets.features.kv.state.KvMounts;
import io.pawl.secrets.features.kv.state.ValueChange;
import org.junit.jupiter.api.Test;

class ValueApiTest {
  /** Neither the API nor the state may depend on the other, so each declares these. */
  @Test
  void clients_assume_the_same_constants_as_the_state() {
    assertThat(ValueApi.DEFAULT_MOUNT).isEqualTo(KvMounts.DEFAULT.path());
    assertThat(ValueApi.MAX_VALUE_LENGTH).isEqualTo(ValueChange.Put.MAX_LENGTH);
  }
}
