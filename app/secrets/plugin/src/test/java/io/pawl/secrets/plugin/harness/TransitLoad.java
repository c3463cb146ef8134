// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeSlot;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.testkit.Deadline;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Encrypts under one transit key on every member, with batches and single requests at once, and
 * fails on the first nonce that repeats under a key id. It ignores salts, which would hide that.
 */
public final class TransitLoad implements AutoCloseable {
  public static final int BATCH_SIZE = 1000;

  private static final String ENCRYPT = "/v1/transit/encrypt/key";
  private static final Pattern CIPHERTEXT = Pattern.compile("vault:v(\\d+):([^\"]+)");

  /** The part of a nonce that is registered, with its key. Counts must be unique within it. */
  public record Session(DekId key, NodeSlot slot, LocalEpoch epoch) {}

  /** The first ciphertext that a session produced in a phase. */
  public record Sample(
      String phase, int member, long version, Session session, String ciphertext) {}

  /** The ciphertexts that have been requested from a member, and those that it has returned. */
  private record Progress(AtomicLong target, AtomicLong batched, AtomicLong singles) {}

  private final TestCluster cluster;
  private final List<Progress> progress = new ArrayList<>();
  private final List<CompletableFuture<Void>> clients = new ArrayList<>();
  private final Map<Session, BitSet> counts = new HashMap<>();
  private final Map<List<Object>, Sample> samples = new LinkedHashMap<>();
  private volatile String phase = "";
  private volatile boolean closed;

  /** Starts the clients, which are idle until ciphertexts are {@linkplain #request requested}. */
  public TransitLoad(TestCluster cluster) {
    this.cluster = cluster;
    for (int i = 0; i < cluster.size(); i++) {
      progress.add(new Progress(new AtomicLong(), new AtomicLong(), new AtomicLong()));
    }
    for (int i = 0; i < cluster.size(); i++) {
      start(i, BATCH_SIZE, progress.get(i).batched());
      start(i, 1, progress.get(i).singles());
    }
  }

  private void start(int member, int size, AtomicLong produced) {
    Runnable client =
        () -> {
          while (!closed) {
            if (!isDone(member) && encrypt(member, size)) {
              produced.addAndGet(size);
            } else {
              LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            }
          }
        };
    clients.add(CompletableFuture.runAsync(client, task -> new Thread(task, "load").start()));
  }

  private boolean isDone(int member) {
    return progress.get(member).batched().get() >= progress.get(member).target().get();
  }

  /** Asks every member for this many more ciphertexts in batches, without waiting for them. */
  public void request(String newPhase, long ciphertexts) {
    phase = newPhase;
    progress.forEach(each -> each.target().addAndGet(ciphertexts));
  }

  /** Waits until a member has returned all that was requested. */
  public void await(int member) {
    Deadline.await(
        () -> "member %s has finished %s: %s".formatted(member, phase, progress),
        () -> {
          clients.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
          return isDone(member);
        });
  }

  /** In Base64. It differs between phases, so that decrypting a sample proves something. */
  public static String plaintext(String phase) {
    return Base64.getEncoder().encodeToString((TestCluster.SECRET + phase).getBytes(UTF_8));
  }

  /** Returns false if the member is unavailable. Any other failure ends the test. */
  private boolean encrypt(int member, int size) {
    String current = phase;
    Map<String, String> item = Map.of("plaintext", plaintext(current));
    Object body = size == 1 ? item : Map.of("batch_input", Collections.nCopies(size, item));
    HttpResponse<String> response;
    try {
      response = cluster.member(member).send("POST", ENCRYPT, Json.write(body));
    } catch (UncheckedIOException unreachable) {
      return false;
    }
    if (response.statusCode() == 503) {
      return false;
    }
    assertThat(response.statusCode()).as(response::body).isEqualTo(200);
    List<MatchResult> ciphertexts = CIPHERTEXT.matcher(response.body()).results().toList();
    assertThat(ciphertexts).hasSize(size);
    record(current, member, ciphertexts);
    return true;
  }

  private synchronized void record(String inPhase, int member, List<MatchResult> ciphertexts) {
    for (MatchResult ciphertext : ciphertexts) {
      Bytes bytes = Bytes.wrap(Base64.getDecoder().decode(ciphertext.group(2)));
      Envelope envelope = Envelope.decode(bytes).orElseThrow();
      Session session =
          new Session(envelope.dek(), envelope.nonce().slot(), envelope.nonce().epoch());
      BitSet used = counts.computeIfAbsent(session, first -> new BitSet());
      int count = Math.toIntExact(envelope.nonce().counter());
      if (used.get(count)) {
        throw new AssertionError(
            "Count %s of %s was used again in phase '%s'.".formatted(count, session, inPhase));
      }
      used.set(count);
      long version = Long.parseLong(ciphertext.group(1));
      samples.computeIfAbsent(
          List.of(inPhase, member, version, session),
          first -> new Sample(inPhase, member, version, session, ciphertext.group()));
    }
  }

  public synchronized List<Sample> samples() {
    return List.copyOf(samples.values());
  }

  /** The number of distinct pairs of a key and a nonce. */
  public synchronized long distinctNonces() {
    return counts.values().stream().mapToLong(BitSet::cardinality).sum();
  }

  /** The number of ciphertexts that a member returned outside of batches. */
  public long singles(int member) {
    return progress.get(member).singles().get();
  }

  /** Stops the clients, and throws if one of them failed. */
  @Override
  public void close() {
    closed = true;
    clients.forEach(CompletableFuture::join);
  }
}
