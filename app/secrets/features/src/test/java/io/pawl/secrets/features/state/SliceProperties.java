// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state;

import static io.pawl.secrets.features.TestFeatures.CATALOG;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.arbitrary.KeyFixtures;
import io.pawl.domain.arbitrary.UnencryptedEnvelope;
import io.pawl.domain.key.EnvelopeOwner;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.BoundEnvelope;
import io.pawl.domain.machine.Command;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.TestState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.domains.Domain;

/** What the server's jobs and the offline tools expect of every slice in the catalog. */
@Domain(FeatureArbitraries.class)
class SliceProperties {
  private static final DekId NEW_KEY = new DekId(4242);

  @Property
  void every_stored_envelope_was_declared_by_a_command(@ForAll @Size(30) List<Command> commands) {
    assertThat(envelopesIn(stateAfter(commands)))
        .isSubsetOf(commands.stream().flatMap(command -> command.envelopes().stream()).toList());
  }

  @Property
  void one_pass_of_reencryption_moves_every_envelope(@ForAll @Size(30) List<Command> commands) {
    TestState state = stateAfter(commands);
    List<BoundEnvelope> before = envelopesIn(state);
    state.execute(KeyFixtures.rotation(Purpose.STORAGE, NEW_KEY)).orThrow();
    List<BoundEnvelope> resealed = new ArrayList<>();
    Function<BoundEnvelope, Optional<Bytes>> reseal =
        old -> {
          resealed.add(old);
          byte[] plaintext = new byte[old.envelope().length() - Envelope.OVERHEAD];
          return Optional.of(UnencryptedEnvelope.of(NEW_KEY, Bytes.wrap(plaintext)));
        };

    outdated(state).forEach(batch -> state.execute(batch.replace(reseal).orElseThrow()).orThrow());

    assertThat(resealed).containsExactlyInAnyOrderElementsOf(before);
    assertThat(envelopesIn(state))
        .hasSameSizeAs(before)
        .allMatch(it -> Envelope.keyOf(it).equals(NEW_KEY));
    assertThat(outdated(state)).isEmpty();
  }

  private static TestState stateAfter(List<Command> commands) {
    TestState state = TestState.bootstrapped(CATALOG);
    commands.forEach(state::execute);
    return state;
  }

  private static List<EnvelopeOwner.Batch> outdated(TestState state) {
    return CATALOG.slices().implementing(EnvelopeOwner.class).stream()
        .flatMap(slice -> slice.outdated(state.view(), key -> !key.equals(NEW_KEY), 0))
        .toList();
  }

  private static List<BoundEnvelope> envelopesIn(TestState state) {
    List<BoundEnvelope> found = new ArrayList<>();
    for (EnvelopeOwner slice : CATALOG.slices().implementing(EnvelopeOwner.class)) {
      state.rows().forEach((key, row) -> slice.envelopeIn(key, row).ifPresent(found::add));
    }
    return found;
  }
}
