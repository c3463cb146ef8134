// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import com.google.common.base.Joiner;
import com.google.common.collect.Iterables;
import com.google.common.hash.Hashing;
import io.pawl.app.cli.command.CliError;
import io.pawl.app.cli.command.ExitCode;
import io.pawl.app.cli.command.TextTable;
import io.pawl.app.kek.KekSource;
import io.pawl.app.protocol.error.RequestError;
import io.pawl.domain.key.DekId;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.wire.Bytes;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.IExitCodeGenerator;

/**
 * The result of scanning files for distinct ciphertexts that share a key, salt and nonce. Identical
 * copies of an envelope count once.
 *
 * @param repeated the number of reused nonces
 * @param repetitions details of the first few reused nonces
 * @param problems everything that went wrong, including unreadable files whose envelopes were
 *     missed
 */
public record NonceReport(
    long envelopes,
    List<Key> keys,
    int repeated,
    List<Repetition> repetitions,
    List<Problem> problems)
    implements IExitCodeGenerator {
  private static final int MAX_REPETITIONS = 5;

  /** The number of envelopes encrypted under one key. */
  public record Key(long id, long envelopes) {}

  /**
   * A nonce shared by several distinct ciphertexts.
   *
   * @param places the location of each ciphertext
   */
  public record Repetition(
      long keyId, String slot, int epoch, long writeCount, List<String> places) {
    private static Repetition of(Envelope header, Map<Long, String> places) {
      return new Repetition(
          header.dek().value(),
          header.nonce().slot().toString(),
          header.nonce().epoch().value(),
          header.nonce().counter(),
          List.copyOf(places.values()));
    }

    @Override
    public String toString() {
      return "reused nonce: key %s, slot %s, epoch %s, count %s\n  %s"
          .formatted(keyId, slot, epoch, writeCount, String.join("\n  ", places));
    }
  }

  /** Scans files and directories. Uses about 150 bytes of memory per envelope. */
  public static NonceReport of(List<Path> paths, KekSource kek) {
    SortedMap<DekId, Long> keys = new TreeMap<>();
    Map<Bytes, Long> digests = new HashMap<>();
    Set<Bytes> repeated = new HashSet<>();
    List<Problem> problems =
        EnvelopeSearch.in(
            paths,
            kek,
            (envelope, location) -> {
              Envelope header = header(envelope);
              long digest = digest(envelope);
              Long first = digests.putIfAbsent(header.bytes(), digest);
              if (first == null) {
                keys.merge(header.dek(), 1L, Long::sum);
              } else if (first != digest) {
                repeated.add(header.bytes());
              }
            });
    if (digests.isEmpty() && problems.isEmpty()) {
      problems.add(
          new Problem(
              RequestError.FILE_UNREADABLE.name(),
              "No ciphertexts were found in %s.".formatted(paths)));
    }
    if (!repeated.isEmpty()) {
      problems.add(
          new Problem(
              CliError.NONCE_REPEATED.name(), "Reused nonces: %s.".formatted(repeated.size())));
    }
    return new NonceReport(
        digests.size(),
        keys.entrySet().stream().map(key -> new Key(key.getKey().value(), key.getValue())).toList(),
        repeated.size(),
        repeated.isEmpty() ? List.of() : locate(repeated, paths, kek),
        problems);
  }

  /**
   * Locates the reused nonces in a second pass, because recording every location during the first
   * would take much more memory.
   */
  private static List<Repetition> locate(Set<Bytes> repeated, List<Path> paths, KekSource kek) {
    Map<Envelope, Map<Long, String>> locations = new LinkedHashMap<>();
    EnvelopeSearch.in(
        paths,
        kek,
        (envelope, location) -> {
          Envelope header = header(envelope);
          if (repeated.contains(header.bytes())
              && (locations.size() < MAX_REPETITIONS || locations.containsKey(header))) {
            locations
                .computeIfAbsent(header, any -> new LinkedHashMap<>())
                .putIfAbsent(digest(envelope), location);
          }
        });
    return locations.entrySet().stream()
        .map(entry -> Repetition.of(entry.getKey(), entry.getValue()))
        .toList();
  }

  private static Envelope header(Envelope envelope) {
    return new Envelope(envelope.dek(), envelope.salt(), envelope.nonce(), Bytes.EMPTY);
  }

  private static long digest(Envelope envelope) {
    return Hashing.sha256().hashBytes(envelope.ciphertext().toArray()).asLong();
  }

  @Override
  public int getExitCode() {
    return repeated > 0 ? ExitCode.of(CliError.NONCE_REPEATED).code() : Problem.exitCode(problems);
  }

  @Override
  public String toString() {
    String table =
        TextTable.format("KEY, CIPHERTEXTS", keys, key -> List.of(key.id(), key.envelopes()));
    return Joiner.on("\n").join(Iterables.concat(List.of(table), repetitions, problems));
  }
}
