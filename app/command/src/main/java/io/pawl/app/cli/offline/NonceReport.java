// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import com.google.common.base.Joiner;
import com.google.common.collect.Iterables;
import io.pawl.app.cli.command.CliError;
import io.pawl.app.cli.command.ExitCode;
import io.pawl.app.cli.command.TextTable;
import io.pawl.app.cli.offline.report.ScanProblem;
import io.pawl.core.internal.kek.KekLocation;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.IExitCodeGenerator;

/// The result of `pawl check-nonces`, which scans logs for distinct ciphertexts that share a key
/// and a nonce. Each also has a salt, and only if that repeats too do they share a keystream.
///
/// @param envelopes the number of encrypted commands. Identical copies count once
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
  /// The number of envelopes encrypted under one key.
  public record Key(long id, long envelopes) {}

  /// A nonce shared by several distinct ciphertexts.
  ///
  /// @param sameSalt whether two of them also share a salt, and therefore a keystream
  /// @param places the location of each ciphertext
  public record Repetition(
      long keyId, String slot, int epoch, long writeCount, boolean sameSalt, List<String> places) {
    @Override
    public String toString() {
      String salts = sameSalt ? "same salt" : "different salts";
      return "reused nonce: key %s, slot %s, epoch %s, count %s (%s)\n  %s"
          .formatted(keyId, slot, epoch, writeCount, salts, String.join("\n  ", places));
    }
  }

  /// Scans files and directories. Uses about 200 bytes of memory per envelope.
  public static NonceReport of(List<Path> paths, KekLocation kek) {
    return new NonceScan(paths, kek).run();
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
