// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.pawl.domain.machine.RequestId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class IdempotencyKeysTest {
  @Test
  void a_request_id_is_scoped_to_its_operator() {
    RequestId id = IdempotencyKeys.toRequestId("alice", "17-f81d4fae");

    assertThat(id.seenRevision()).isEqualTo(17);
    assertThat(IdempotencyKeys.toRequestId("alice", "17-f81d4fae")).isEqualTo(id);
    assertThat(IdempotencyKeys.toRequestId("bob", "17-f81d4fae")).isNotEqualTo(id);
    assertThat(IdempotencyKeys.toRequestId("alice", "17-f81d4faf")).isNotEqualTo(id);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "17", "17-short", "-1-f81d4fae", "x-f81d4fae", "17-f81d 4fae"})
  void a_malformed_key_is_rejected(String text) {
    assertThatIllegalArgumentException().isThrownBy(() -> IdempotencyKeys.toRequestId("", text));
  }
}
