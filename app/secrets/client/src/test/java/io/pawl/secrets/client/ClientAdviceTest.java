// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.fault.CoreError;
import io.pawl.operator.ScriptedMember;
import org.junit.jupiter.api.Test;

/** The client's exceptions name {@code pawl} commands, even if their sentinel is the core's. */
final class ClientAdviceTest {
  @Test
  void an_error_from_the_server_names_the_command() {
    try (ScriptedMember member =
            ScriptedMember.start(it -> ScriptedMember.problem(it, 409, CoreError.KEY_UNKNOWN));
        PawlClient pawl = PawlClient.connect(member.address())) {
      assertThatThrownBy(pawl::keys).hasMessageContainingAll("KEY_UNKNOWN", "`pawl keys list`");
    }
  }

  @Test
  void an_error_that_the_client_detects_names_the_command() {
    assertThatThrownBy(() -> PawlClient.connect("http://192.0.2.1:8200"))
        .hasMessageContainingAll("TLS_REQUIRED", "`pawl certs generate`");
  }
}
