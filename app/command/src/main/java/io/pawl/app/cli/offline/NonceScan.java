// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import com.google.common.collect.Maps;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.TreeMultiset;
import com.google.common.hash.Hashing;
import io.pawl.app.cli.command.CliError;
import io.pawl.app.cli.offline.NonceReport.Repetition;
import io.pawl.app.cli.offline.report.ScanProblem;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.key.DekId;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.Nonce;
import io.pawl.domain.seal.Salt;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Searches logs for distinct ciphertexts that share a key and a nonce, in two passes. The first
/// remembers a digest of the ciphertext under each nonce. Only if a nonce was reused does a second
/// pass find out where, because remembering every location would take much more memory.
final class NonceScan {
  private static final int MAX_REPETITIONS = 5;

  private final List<Path> paths;
  private final KekLocation kek;

  /// Has a key once for each distinct ciphertext under it.
  private final Multiset<DekId> ciphertextsByKey = TreeMultiset.create();

  private final Map<Use, Message> firstMessages = new HashMap<>();

  /// All messages of each reused nonce. Nearly every nonce has only one, and so needs no set.
  private final SetMultimap<Use, Message> reused =
      MultimapBuilder.treeKeys().hashSetValues().build();

  /// A key and a nonce, which the registry keeps unique. This excludes the salt, which differs
  /// between messages even if their nonce repeats.
  private record Use(DekId key, Nonce nonce) implements Comparable<Use> {
    private static final Comparator<Use> ORDER =
        Comparator.comparing(Use::key)
            .thenComparingInt(use -> use.nonce().slot().value())
            .thenComparingInt(use -> use.nonce().epoch().value())
            .thenComparingLong(use -> use.nonce().counter());

    static Use of(Envelope envelope) {
      return new Use(envelope.dek(), envelope.nonce());
    }

    @Override
    public int compareTo(Use other) {
      return ORDER.compare(this, other);
    }
  }

  /// Identifies a ciphertext, to tell a reused nonce from a mere copy of an envelope.
  private record Message(Salt salt, long digest) {
    static Message of(Envelope envelope) {
      return new Message(
          envelope.salt(), Hashing.sha256().hashBytes(envelope.ciphertext().toArray()).asLong());
    }
  }

  NonceScan(List<Path> paths, KekLocation kek) {
    this.paths = paths;
    this.kek = kek;
  }

  NonceReport run() {
    List<ScanProblem> problems = EnvelopeSearch.in(paths, kek, (envelope, _) -> count(envelope));
    if (ciphertextsByKey.isEmpty() && problems.isEmpty()) {
      problems.add(
          ScanProblem.of(
              RequestError.FILE_UNREADABLE,
              "Nothing in %s has a nonce. Only the commits in a log have one, and compaction removes them."
                  .formatted(paths)));
    }

    Set<Use> reusedNonces = reused.keySet();
    List<Use> withSameSalt = reusedNonces.stream().filter(it -> shareSalt(reused.get(it))).toList();
    if (!reusedNonces.isEmpty()) {
      problems.add(describeReuse(reusedNonces.size(), withSameSalt.size()));
    }
    List<Use> worstFirst =
        Stream.concat(withSameSalt.stream(), reusedNonces.stream())
            .distinct()
            .limit(MAX_REPETITIONS)
            .toList();
    return new NonceReport(
        ciphertextsByKey.size(),
        ciphertextsByKey.elementSet().stream()
            .map(id -> new NonceReport.Key(id.value(), ciphertextsByKey.count(id)))
            .toList(),
        reusedNonces.size(),
        withSameSalt.size(),
        worstFirst.isEmpty() ? List.of() : locate(worstFirst),
        problems);
  }

  /// Counts an envelope, unless it is a copy of an earlier one.
  private void count(Envelope envelope) {
    Use use = Use.of(envelope);
    Message message = Message.of(envelope);
    Message first = firstMessages.putIfAbsent(use, message);
    if (first == null) {
      ciphertextsByKey.add(use.key());
    } else if (!first.equals(message) && !reused.containsEntry(use, message)) {
      ciphertextsByKey.add(use.key());
      reused.putAll(use, List.of(first, message));
    }
  }

  private static ScanProblem describeReuse(int reused, int withSameSalt) {
    return withSameSalt == 0
        ? ScanProblem.of(
            CliError.NONCE_REPEATED,
            "Reused nonces: %s. The salts kept the keystreams apart, so no plaintext is exposed."
                .formatted(reused))
        : ScanProblem.of(
            CliError.KEYSTREAM_REPEATED,
            "Reused nonces: %s. The salt, and so the keystream, repeats too for %s of them."
                .formatted(reused, withSameSalt));
  }

  private static boolean shareSalt(Set<Message> messages) {
    return messages.stream().map(Message::salt).distinct().count() < messages.size();
  }

  /// The second pass, which finds the first location of each message under these nonces.
  private List<Repetition> locate(List<Use> nonces) {
    Map<Use, Map<Message, String>> locations = Maps.toMap(nonces, _ -> new LinkedHashMap<>());
    EnvelopeSearch.in(
        paths,
        kek,
        (envelope, location) -> {
          Map<Message, String> places = locations.get(Use.of(envelope));
          if (places != null) {
            places.putIfAbsent(Message.of(envelope), location);
          }
        });
    return locations.entrySet().stream()
        .map(entry -> repetitionOf(entry.getKey(), entry.getValue()))
        .toList();
  }

  private static Repetition repetitionOf(Use use, Map<Message, String> places) {
    return new Repetition(
        use.key().value(),
        use.nonce().slot().toString(),
        use.nonce().epoch().value(),
        use.nonce().counter(),
        shareSalt(places.keySet()),
        List.copyOf(places.values()));
  }
}
