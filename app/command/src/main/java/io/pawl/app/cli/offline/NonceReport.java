// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import com.google.common.base.Joiner;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.TreeMultiset;
import com.google.common.hash.Hashing;
import io.pawl.app.cli.command.CliError;
import io.pawl.app.cli.command.ExitCode;
import io.pawl.app.cli.command.TextTable;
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
import picocli.CommandLine.IExitCodeGenerator;

/// The result of scanning files for distinct ciphertexts that share a key and a nonce, whatever
/// their salts. Identical copies of an envelope count once.
///
/// @param repeated the number of reused nonces
/// @param repeatedKeystreams the number of those that were reused with the same salt
/// @param repetitions details of a few reused nonces, starting with any that have the same salt
/// @param problems everything that went wrong, including unreadable files whose envelopes were
///   missed
public record NonceReport(
    long envelopes,
    List<Key> keys,
    int repeated,
    int repeatedKeystreams,
    List<Repetition> repetitions,
    List<ScanProblem> problems)
    implements IExitCodeGenerator {
  private static final int MAX_REPETITIONS = 5;

  /// The number of envelopes encrypted under one key.
  public record Key(long id, long envelopes) {}

  /// A nonce shared by several distinct ciphertexts.
  ///
  /// @param sameSalt whether two of them also share a salt, and therefore a keystream
  /// @param places the location of each ciphertext
  public record Repetition(
      long keyId, String slot, int epoch, long writeCount, boolean sameSalt, List<String> places) {
    private static Repetition of(Use use, Map<Message, String> places) {
      return new Repetition(
          use.key().value(),
          use.nonce().slot().toString(),
          use.nonce().epoch().value(),
          use.nonce().counter(),
          shareSalt(places.keySet()),
          List.copyOf(places.values()));
    }

    @Override
    public String toString() {
      String salts = sameSalt ? "same salt" : "different salts";
      return "reused nonce: key %s, slot %s, epoch %s, count %s (%s)\n  %s"
          .formatted(keyId, slot, epoch, writeCount, salts, String.join("\n  ", places));
    }
  }

  /// What the registry keeps unique. It excludes the salt, which differs between messages even if
  /// their nonce repeats.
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

  /// Tells apart the envelopes that have one nonce.
  private record Message(Salt salt, long digest) {
    static Message of(Envelope envelope) {
      return new Message(
          envelope.salt(), Hashing.sha256().hashBytes(envelope.ciphertext().toArray()).asLong());
    }
  }

  /// Collects the distinct messages under each nonce.
  private static final class Tally {
    final Multiset<DekId> keys = TreeMultiset.create();

    /// Nearly every nonce has one message, so only the reused ones get a set.
    final SetMultimap<Use, Message> reused = MultimapBuilder.treeKeys().hashSetValues().build();

    private final Map<Use, Message> firstMessages = new HashMap<>();

    void add(Envelope envelope) {
      Use use = Use.of(envelope);
      Message message = Message.of(envelope);
      Message first = firstMessages.putIfAbsent(use, message);
      if (first == null) {
        keys.add(use.key());
      } else if (!first.equals(message) && !reused.containsEntry(use, message)) {
        keys.add(use.key());
        reused.putAll(use, List.of(first, message));
      }
    }
  }

  /// Scans files and directories. Uses about 200 bytes of memory per envelope.
  public static NonceReport of(List<Path> paths, KekLocation kek) {
    Tally tally = new Tally();
    List<ScanProblem> problems =
        EnvelopeSearch.in(paths, kek, (envelope, _) -> tally.add(envelope));
    if (tally.keys.isEmpty() && problems.isEmpty()) {
      problems.add(
          ScanProblem.of(
              RequestError.FILE_UNREADABLE,
              "Nothing in %s has a nonce. Only the commits in a log have one, and compaction removes them."
                  .formatted(paths)));
    }

    Set<Use> reused = tally.reused.keySet();
    List<Use> withSameSalt = reused.stream().filter(it -> shareSalt(tally.reused.get(it))).toList();
    if (!reused.isEmpty()) {
      problems.add(verdict(reused.size(), withSameSalt.size()));
    }
    List<Use> shown =
        Stream.concat(withSameSalt.stream(), reused.stream())
            .distinct()
            .limit(MAX_REPETITIONS)
            .toList();
    return new NonceReport(
        tally.keys.size(),
        tally.keys.elementSet().stream()
            .map(id -> new Key(id.value(), tally.keys.count(id)))
            .toList(),
        reused.size(),
        withSameSalt.size(),
        shown.isEmpty() ? List.of() : locate(shown, paths, kek),
        problems);
  }

  private static ScanProblem verdict(int reused, int withSameSalt) {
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

  /// Locates the reused nonces in a second pass, because recording every location during the first
  /// would take much more memory.
  private static List<Repetition> locate(List<Use> reused, List<Path> paths, KekLocation kek) {
    Map<Use, Map<Message, String>> locations = Maps.toMap(reused, _ -> new LinkedHashMap<>());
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
        .map(entry -> Repetition.of(entry.getKey(), entry.getValue()))
        .toList();
  }

  @Override
  public int getExitCode() {
    return repeated > 0
        ? ExitCode.of(CliError.NONCE_REPEATED).code()
        : ScanProblem.exitCode(problems);
  }

  @Override
  public String toString() {
    String table =
        TextTable.format("KEY, CIPHERTEXTS", keys, key -> List.of(key.id(), key.envelopes()));
    return Joiner.on("\n").join(Iterables.concat(List.of(table), repetitions, problems));
  }
}
