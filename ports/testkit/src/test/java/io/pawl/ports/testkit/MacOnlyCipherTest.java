// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.commit.Commit;
import io.pawl.domain.machine.Noop;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.ports.log.LogCipher;
import io.pawl.ports.log.LogMac;
import io.pawl.ports.log.MacOnlyCipher;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MacOnlyCipherTest {
  private final FakeLogCipher full = new FakeLogCipher();

  private final LogCipher macOnly =
      new MacOnlyCipher(
          new LogMac() {
            @Override
            public byte[] authenticate(byte[] content, byte[] context) {
              return full.mac(List.of()).apply(content, context);
            }

            @Override
            public byte[] verify(byte[] envelope, byte[] context) {
              return full.verify(envelope, context);
            }
          });

  @Test
  void it_admits_only_commands_that_hold_no_secret() {
    Proposal noop = new Proposal(new RequestId(0, 1), new Noop());
    Proposal commit = new Proposal(new RequestId(0, 2), Commit.releasing(1));

    assertThat(macOnly.admit(noop)).isEqualTo(noop);
    assertThatThrownBy(() -> macOnly.admit(commit)).hasMessageContaining("is not encrypted");
    assertThatThrownBy(() -> macOnly.admit(full.seal(commit)))
        .hasMessageContaining("cannot decrypt");
  }
}
