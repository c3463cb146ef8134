// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit;

import static io.pawl.secrets.features.TestFeatures.TRANSIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Reply;
import io.pawl.secrets.server.http.InMemoryRestore;
import io.pawl.secrets.server.state.mount.MountTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;

/** Without an operator's consent, no restore makes a ciphertext unreadable. None reuses a nonce. */
final class TransitRestoreProperties {
  private static final int STEPS = 30;

  enum Event {
    ENCRYPT,
    ROTATE,
    ROTATE_STORAGE_KEY,
    RESTART,
    BACK_UP,
    RESTORE,
    UNDO,
    DELETE_KEY,
    UNMOUNT
  }

  /** An event, and a number that selects its key, member or backup. */
  record Step(Event event, int choice) {}

  @Provide
  Arbitrary<List<Step>> withoutDeletions() {
    return steps(EnumSet.range(Event.ENCRYPT, Event.UNDO));
  }

  @Provide
  Arbitrary<List<Step>> withDeletions() {
    return steps(EnumSet.allOf(Event.class));
  }

  private static Arbitrary<List<Step>> steps(Set<Event> events) {
    return Combinators.combine(Arbitraries.of(events), Arbitraries.integers().between(0, 11))
        .as(Step::new)
        .list()
        .ofSize(STEPS);
  }

  @Property(tries = 10, seed = "1")
  void every_restore_succeeds_and_every_ciphertext_decrypts(
      @ForAll("withoutDeletions") List<Step> steps) {
    Run run = new Run();

    steps.forEach(run::take);

    assertThat(run.refusals).isZero();
  }

  @Property(tries = 10, seed = "1")
  void a_restore_is_refused_rather_than_destroy_a_key_whose_name_was_reused(
      @ForAll("withDeletions") List<Step> steps) {
    Run run = new Run();

    steps.forEach(run::take);

    Statistics.collect(run.refusals > 0);
    Statistics.coverage(coverage -> coverage.check(true).count(n -> n > 0));
  }

  private record Key(String mount, String name) {
    String path(String endpoint) {
      return mount + "/" + endpoint + "/" + name;
    }
  }

  private static final class Run {
    private static final String PLAINTEXT = "aGk=";
    private static final List<Key> KEYS =
        List.of(new Key("team/a", "k"), new Key("team/a", "k2"), new Key("team/b", "k"));

    private final InMemoryApi api = new InMemoryApi(List.of(TRANSIT));
    private final List<Bytes> backups = new ArrayList<>(List.of(InMemoryRestore.backUp(api)));
    private final Set<List<?>> nonces = new HashSet<>();

    /** The ciphertexts whose keys have not been deleted on purpose. */
    private final Map<String, Key> issued = new LinkedHashMap<>();

    private Bytes undo = backups.get(0);
    private int refusals;

    void take(Step step) {
      Key key = KEYS.get(step.choice() % KEYS.size());
      switch (step.event()) {
        case ENCRYPT -> encrypt(key);
        case ROTATE -> rotate(key);
        case ROTATE_STORAGE_KEY -> api.operator.post("keys", "purpose", "storage").expect(200);
        case RESTART -> api.restart(step.choice() % 3, /* losesStore= */ step.choice() % 2 == 0);
        case BACK_UP -> backups.add(InMemoryRestore.backUp(api));
        case RESTORE -> restore(backups.get(step.choice() % backups.size()));
        case UNDO -> restore(undo);
        case DELETE_KEY -> delete(key);
        case UNMOUNT -> unmount(key.mount());
      }
      api.advance(Duration.ofSeconds(2));
    }

    /** Encrypts on every member, and creates the mount and the key if they are missing. */
    private void encrypt(Key key) {
      if (MountTable.covering(api.states().get(0), key.mount()).isEmpty()) {
        api.operator.post("sys/mounts/" + key.mount(), "type", "transit").expect(204);
      }
      String request = Json.write(Map.of("plaintext", PLAINTEXT));
      for (Reply reply : api.operator.race("POST", key.path("encrypt"), request)) {
        String ciphertext = reply.expect(200).text("data.ciphertext");
        String encoded = ciphertext.substring(ciphertext.lastIndexOf(':') + 1);
        Envelope envelope =
            Envelope.decode(Bytes.wrap(Base64.getDecoder().decode(encoded))).orElseThrow();
        assertThat(nonces.add(List.of(envelope.dek(), envelope.nonce()))).as("is new").isTrue();
        issued.put(ciphertext, key);
      }
    }

    private void rotate(Key key) {
      encrypt(key);
      api.operator.post(key.path("keys") + "/rotate").expect(200);
      encrypt(key);
    }

    private void delete(Key key) {
      encrypt(key);
      api.operator.post(key.path("keys") + "/config", "deletion_allowed", true).expect(200);
      api.operator.send("DELETE", key.path("keys"), "").expect(204);
      issued.values().removeIf(key::equals);
    }

    private void unmount(String mount) {
      api.operator.send("DELETE", "sys/mounts/" + mount, "").expect(204);
      issued.values().removeIf(key -> key.mount().equals(mount));
    }

    private void restore(Bytes backup) {
      InMemoryRestore restore = new InMemoryRestore(api, backup, /* keepTokens= */ false);
      restore.upload(backup.length()).expect(200);
      Reply frozen = restore.freeze();
      if (frozen.status() == 200) {
        undo = InMemoryRestore.backUp(api);
        restore.commit().expect(200);
      } else {
        frozen.expect(409, "RESTORE_DESTROYS_KEYS");
        restore.abandon().expect(200);
        refusals++;
      }
      api.runJobs();
      issued.forEach(
          (ciphertext, key) ->
              api.operator
                  .post(key.path("decrypt"), "ciphertext", ciphertext)
                  .expect(200, PLAINTEXT));
      TransitInvariants.verify(api);
    }
  }
}
