// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.arbitrary.InMemoryMachine;
import io.pawl.domain.arbitrary.KeyFixtures;
import io.pawl.domain.dispatch.Commands;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.NonceSequence;
import io.pawl.domain.seal.Opener;
import io.pawl.domain.seal.Receipts;
import io.pawl.domain.seal.SealFixtures;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import java.security.SecureRandom;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SealedCommandTest {
  private static final RequestId ID = new RequestId(1, 2, 3);
  private static final Bytes VALUE = Bytes.utf8("a secret value");
  private static final Commit COMMIT =
      new Commit(List.of(), List.of(Write.put(ApplicationRows.prefixOf("secret-table"), VALUE)), 0);

  private final Keystore keys = new Keystore(SealFixtures.CLUSTER);
  private final SealedCommand sealed = seal();

  private SealedCommand seal() {
    Random random = new SecureRandom();
    DekId key = KeyFixtures.RAFT;
    keys.add(
        new KeyBinding(keys.cluster(), key, Purpose.RAFT), SecretBytes.filledBy(random::nextBytes));
    NonceSequence nonces = new Receipts(keys.cluster()).redeem(KeyFixtures.registration(key, 1), 1);
    Sealer sealer = new Sealer(keys, nonces, random::nextBytes);
    return (SealedCommand) SealedCommand.seal(ID, COMMIT, sealer).command();
  }

  @Test
  void it_is_an_envelope_whose_context_is_the_request_id() {
    Bytes context = Bytes.ofHex("%016x%016x%016x".formatted(1, 2, 3));

    byte[] plaintext = new Opener(keys).open(sealed.envelope(), context.toArray());

    assertThat(Bytes.wrap(plaintext))
        .isEqualTo(COMMIT.encode())
        .isEqualTo(sealed.open(ID, new Opener(keys)));
    assertThat(sealed.encode()).isEqualTo(Bytes.ofHex("2702").concat(sealed.envelope()));
    assertThat(Commands.decode(sealed.encode()).orElseThrow()).isEqualTo(sealed);
    assertThat(sealed.key()).isEqualTo(KeyFixtures.RAFT);
  }

  @Test
  void its_encoding_shows_neither_the_table_nor_the_value() {
    assertThat(sealed.encode().toHex()).doesNotContain(Bytes.utf8("secret").toHex());
  }

  @Test
  void it_does_not_open_as_the_command_of_another_request() {
    for (RequestId other :
        List.of(new RequestId(0, 2, 3), new RequestId(1, 0, 3), new RequestId(1, 2, 0))) {
      assertThatThrownBy(() -> sealed.open(other, new Opener(keys)))
          .hasMessageStartingWith("INTEGRITY");
    }
  }

  @Test
  void applying_it_unopened_is_a_bug() {
    assertThatThrownBy(() -> new InMemoryMachine().execute(sealed))
        .isInstanceOf(IllegalStateException.class);
  }
}
