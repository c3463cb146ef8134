// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.pawl.domain.registry.Incarnation;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeSlot;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.registry.RegistrationOutcome;
import io.pawl.domain.registry.RegistrationOutcome.Accepted;
import io.pawl.domain.registry.WriterRegistry;
import io.pawl.domain.registry.WriterRow;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

/// Produces the table in `docs/design/README.md`. Each cell runs two processes under one key, with
/// the production registry and sealer where the design has them, and attacks their ciphertexts.
final class DefensesTest {
  private static final Bytes PASSWORD = Bytes.utf8("a secret password");
  private static final Bytes KNOWN = Bytes.utf8("a known plaintext");
  private static final Bytes SHARED = Bytes.utf8("written by both");
  private static final SecretBytes KEY = SealFixtures.secret(1);

  /// Seeds a process's random generator.
  private static final long SEED = 1;

  private static final long OTHER_SEED = 2;

  private enum Nonces {
    COUNTER,
    RANDOM,
    REGISTRY
  }

  private record Design(String name, Nonces nonces, boolean salted) {}

  private static final ImmutableList<Design> DESIGNS =
      ImmutableList.of(
          new Design("Counter", Nonces.COUNTER, false),
          new Design("Random nonces", Nonces.RANDOM, false),
          new Design("Registry", Nonces.REGISTRY, false),
          new Design("Salt", Nonces.COUNTER, true),
          new Design("Registry and salt", Nonces.REGISTRY, true));

  /// Yields the second process, given the first.
  private record Event(String name, BiFunction<World, Writer, Writer> next) {}

  private static final ImmutableList<Event> EVENTS =
      ImmutableList.of(
          new Event("A restart", (world, first) -> world.start(OTHER_SEED)),
          new Event("A restored disk", (world, first) -> world.restoreDisk().start(OTHER_SEED)),
          new Event("A cloned disk", (world, first) -> world.startClone(OTHER_SEED)),
          new Event("Cloned memory", (world, first) -> first),
          new Event(
              "A rolled-back majority",
              (world, first) -> world.restoreDisk().restoreRegistry().start(OTHER_SEED)),
          new Event(
              "A restored disk, with repeated randomness",
              (world, first) -> world.restoreDisk().start(SEED)),
          new Event(
              "A cloned disk, with repeated randomness", (world, first) -> world.startClone(SEED)));

  @Test
  void the_documented_table_is_what_the_attacks_yield() throws IOException {
    StringBuilder table = new StringBuilder(row("After", Design::name));
    table.append("|---".repeat(DESIGNS.size() + 1)).append("|\n");
    EVENTS.forEach(event -> table.append(row(event.name(), design -> attack(design, event))));

    assertThat(Files.readString(Path.of("../docs/design/README.md"))).contains(table + "\n");
  }

  private static String row(String title, Function<Design, String> cell) {
    return DESIGNS.stream().map(cell).collect(joining(" | ", "| " + title + " | ", " |\n"));
  }

  private static String attack(Design design, Event event) {
    World world = new World(design);
    Writer first = world.start(SEED);
    List<BigInteger> before = first.encrypt(PASSWORD, SHARED);
    List<BigInteger> after = event.next().apply(world, first).encrypt(KNOWN, SHARED);

    if (before.get(0).xor(after.get(0)).xor(bits(KNOWN)).equals(bits(PASSWORD))) {
      return "**plaintext**";
    }
    return before.get(1).equals(after.get(1)) ? "equality" : "nothing";
  }

  private static BigInteger bits(Bytes bytes) {
    return new BigInteger(1, bytes.toArray());
  }

  /// What outlives a process. Every backup and image predates the first start.
  private static final class World {
    private static final int NONCES_PER_START = 1000;

    private final Design design;
    private long counterOnDisk = NonceSequence.FIRST;
    private Optional<WriterRow> registry = Optional.empty();

    World(Design design) {
      this.design = design;
    }

    World restoreDisk() {
      counterOnDisk = NonceSequence.FIRST;
      return this;
    }

    World restoreRegistry() {
      registry = Optional.empty();
      return this;
    }

    Writer start(long seed) {
      return start(seed, registry);
    }

    /// The worst case: the clone reads the registry before the original has registered.
    Writer startClone(long seed) {
      return restoreDisk().start(seed, Optional.empty());
    }

    private Writer start(long seed, Optional<WriterRow> seen) {
      Random random = new Random(seed);
      NodeSlot slot = SealFixtures.NODE.slot();
      Nonce first =
          design.nonces() == Nonces.REGISTRY
              ? new Nonce(slot, register(seen, random), NonceSequence.FIRST)
              : new Nonce(slot, new LocalEpoch(0), counterOnDisk);
      counterOnDisk += NONCES_PER_START;
      return new Writer(design, first, random.nextLong());
    }

    /// Like a member, requests the epoch after the one that it has seen, until one is granted.
    private LocalEpoch register(Optional<WriterRow> seen, Random random) {
      var epoch = new LocalEpoch(seen.map(row -> row.lastEpoch().value() + 1).orElse(0));
      var incarnation = new Incarnation(random.nextLong(), random.nextLong());
      RegistrationOutcome outcome =
          WriterRegistry.decide(
              registry, new Registration(SealFixtures.DEK, SealFixtures.NODE, epoch, incarnation));
      registry = Optional.of(outcome.row());
      return outcome instanceof Accepted ? epoch : register(registry, random);
    }
  }

  /// The memory of a process that has just started.
  private record Writer(Design design, Nonce first, long seed) {
    /// Runs the process from that state, and returns its ciphertexts without their tags.
    List<BigInteger> encrypt(Bytes... plaintexts) {
      UnaryOperator<Bytes> cipher = cipher(new Random(seed));
      return Stream.of(plaintexts)
          .map(plaintext -> bits(cipher.apply(plaintext).prefix(plaintext.length())))
          .toList();
    }

    private UnaryOperator<Bytes> cipher(Random random) {
      NonceSequence nonces = SealFixtures.sequenceAt(SealFixtures.CLUSTER, SealFixtures.DEK, first);
      if (design.salted()) {
        Keystore keys = SealFixtures.keystore(SealFixtures.CLUSTER, SealFixtures.DEK, KEY);
        Sealer sealer = new Sealer(keys, nonces, random::nextBytes);
        return text -> SealFixtures.decode(sealer.seal(text.toArray(), new byte[0])).ciphertext();
      }
      return text -> {
        byte[] nonce = nonces.next().bytes().toArray();
        if (design.nonces() == Nonces.RANDOM) {
          random.nextBytes(nonce);
        }
        return plainGcm(nonce, text);
      };
    }

    private static Bytes plainGcm(byte[] nonce, Bytes plaintext) {
      var key = new SecretKeySpec(KEY.toArray(SecretAccess.granted()), "AES");
      try {
        Cipher gcm = XaesGcm.init(XaesGcm.newGcm(), Cipher.ENCRYPT_MODE, key, nonce, new byte[0]);
        return Bytes.copyOf(gcm.doFinal(plaintext.toArray()));
      } catch (GeneralSecurityException e) {
        throw new AssertionError(e);
      }
    }
  }
}
